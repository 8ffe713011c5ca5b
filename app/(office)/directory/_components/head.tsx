import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { StepButtons } from "@/app/(office)/history/step-buttons"
import { PageHead } from "@/components/ui/page-head"
import { Tabs } from "@/components/ui/tabs"
import { isCongressOffice } from "@/lib/kernel/office-profile"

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
        lead={part === "bodies" && !isCongressOffice() ? t("leads.ordinaryBodies") : t(`leads.${part}`)}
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
