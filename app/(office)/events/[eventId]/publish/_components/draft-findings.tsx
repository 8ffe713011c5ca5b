import { getTranslations } from "next-intl/server"
import type { ReactElement } from "react"
import { FindingList } from "@/components/core/findings/finding-list"
import { FindingsPanel } from "@/components/core/findings/findings-panel"
import { EmptyState } from "@/components/ui/panel"
import { currentLocale } from "@/lib/platform/i18n"
import type { PublishPageData } from "@/lib/workflows/publishing/queries/page-data"
import { findingWords } from "@/lib/workflows/readiness/queries/words"
import { unwaiveFindingAction, waiveFindingAction } from "../../actions"

/** What blocks publishing, and below it the warnings. */
export async function DraftFindings({
  pageData: { event, readiness, mayRun },
}: {
  pageData: PublishPageData
}): Promise<ReactElement> {
  const t = await getTranslations("publishing")
  const { blockers, warnings, waived } = readiness
  const words = findingWords(await currentLocale(), event.zone)
  const waiving = mayRun ? { waive: waiveFindingAction, unwaive: unwaiveFindingAction } : null
  return (
    <>
      {blockers.length + waived.length === 0 ? (
        <p className="m-0 px-1 text-pine">✓ {t("blockersNone")}</p>
      ) : (
        <FindingsPanel
          event={event}
          lines={[...blockers, ...waived].map((finding) => ({ finding, text: words.finding(finding) }))}
          title={t("blockers")}
          aside={t("blockersAside", { warnings: warnings.length, waived: waived.length })}
          empty={blockers.length === 0 ? <EmptyState title={t("blockersNone")} /> : null}
          waiving={waiving}
        />
      )}
      {warnings.length > 0 ? (
        <details className="overflow-hidden rounded-lg border border-line bg-white">
          <summary className="cursor-pointer px-4 py-2.5 font-medium">
            {t("warnings", { count: warnings.length })}
          </summary>
          <FindingList
            event={event}
            lines={warnings.map((finding) => ({ finding, text: words.finding(finding) }))}
            explained
            waiving={waiving}
          />
        </details>
      ) : null}
    </>
  )
}
