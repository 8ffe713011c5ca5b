import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { TextField } from "@/components/ui/field"
import { GetForm } from "@/components/ui/get-form"
import { Link } from "@/components/ui/link"
import { PageHead } from "@/components/ui/page-head"
import { Pager } from "@/components/ui/pager"
import { Tabs } from "@/components/ui/tabs"
import type { Paged } from "@/lib/core/directory/schema/inputs"

export type SearchParams = Promise<Record<string, string | string[] | undefined>>

const PARTS = [
  { part: "people", href: "/directory" },
  { part: "units", href: "/directory/units" },
  { part: "bodies", href: "/directory/bodies" },
] as const

/** The head of the directory's three lists. */
export function DirectoryHead({ part, actions }: { part: (typeof PARTS)[number]["part"]; actions?: ReactNode }) {
  const t = useTranslations("directory")
  return (
    <>
      <PageHead title={t("title")} lead={t(`leads.${part}`)} actions={actions} />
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

export const NameLink = ({ href, children }: { href: string; children: ReactNode }) => (
  <Link href={href} className="inline-block min-h-6 font-medium text-blue">
    {children}
  </Link>
)

export const PersonLink = ({ person }: { person: { personId: string; name: string } }) => (
  <NameLink href={`/directory/people/${person.personId}`}>{person.name}</NameLink>
)

/** The search above a list. `children`: further fields. */
export function ListSearch({
  label,
  q,
  kept,
  children,
}: {
  label: string
  q: string
  kept?: Record<string, string>
  children?: ReactNode
}) {
  const t = useTranslations("directory")
  return (
    <div className="mb-3 max-w-2xl">
      <GetForm submit={t("search")} kept={kept}>
        <TextField key={q} className="flex-1" name="q" type="search" label={label} defaultValue={q} maxLength={60} />
        {children}
      </GetForm>
    </div>
  )
}

/** The count and the pages below a list. */
export function ListFoot({ list: { total, page, pages }, address }: { list: Paged<unknown>; address: string }) {
  const t = useTranslations("directory")
  if (total === 0) return null
  return (
    <div className="flex flex-wrap items-center gap-2 border-line border-t px-4 py-2 text-ink-2 text-sm">
      {t("total", { count: total })}
      <Pager page={page} pages={pages} address={address} />
    </div>
  )
}
