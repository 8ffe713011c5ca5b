import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { StepButtons } from "@/app/(office)/history/step-buttons"
import { Link } from "@/components/ui/link"
import { PageHead } from "@/components/ui/page-head"
import { Tabs } from "@/components/ui/tabs"
import type { ExportedList } from "@/lib/core/directory/queries/export"
import type { DirectoryView } from "@/lib/core/directory/schema/inputs"

export type SearchParams = Promise<Record<string, string | string[] | undefined>>

const PARTS = [
  { part: "people", href: "/directory" },
  { part: "units", href: "/directory/units" },
  { part: "bodies", href: "/directory/bodies" },
  { part: "rank", href: "/directory/rank" },
  { part: "doubles", href: "/directory/doubles" },
  { part: "links", href: "/directory/links" },
] as const

/** The head of the directory's lists. */
export function DirectoryHead({ part, actions }: { part: (typeof PARTS)[number]["part"]; actions?: ReactNode }) {
  const t = useTranslations("directory")
  return (
    <>
      <PageHead
        title={t("title")}
        lead={t(`leads.${part}`)}
        actions={
          <>
            <StepButtons area="directory" />
            {actions}
          </>
        }
      />
      <Tabs
        label={t("title")}
        tabs={PARTS.map((tab) => ({ href: tab.href, label: t(`parts.${tab.part}`), here: tab.part === part }))}
      />
    </>
  )
}

/** An address with those parameters that have a value. */
export function addressWith(path: string, parameters: Readonly<Record<string, string>>): string {
  const search = new URLSearchParams(Object.entries(parameters).filter(([, value]) => value !== "")).toString()
  return search === "" ? path : `${path}?${search}`
}

export const unitAddress = (unit: string): string => addressWith("/directory/units/one", { unit })

/** Where the server exports all rows of a list that pass the filter of `view`. */
export const exportAddress = (list: ExportedList, { page: _, ...view }: DirectoryView): string =>
  addressWith("/directory/export", { list, ...view })

export const NameLink = ({ href, children }: { href: string; children: ReactNode }) => (
  <Link href={href} className="inline-block min-h-6 font-medium text-blue">
    {children}
  </Link>
)

export const PersonLink = ({ person }: { person: { personId: string; name: string } }) => (
  <NameLink href={`/directory/people/${person.personId}`}>{person.name}</NameLink>
)
