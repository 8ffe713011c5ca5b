import { useLocale, useTranslations } from "next-intl"
import { unwaiveFindingAction, waiveFindingAction } from "@/app/(office)/events/[eventId]/actions"
import { UnwaiveButton, WaiveButton } from "@/components/core/findings/waive-button"
import { WaivedBy } from "@/components/core/findings/waived-by"
import { Badge } from "@/components/ui/badge"
import { Panel } from "@/components/ui/panel"
import { OFFICE_PRACTICE } from "@/lib/core/findings/schema"
import { blocksPublishing } from "@/lib/kernel/severity"
import type { VisitPageData } from "@/lib/logistics/visits/queries/visit"
import { findingText } from "@/lib/logistics/visits/queries/words"

/** What the rules find, each with its source. Nothing of a visit is published, so what blocks is said to block the approval. */
export function VisitFindings({ pageData: { event, findings, mayEdit } }: { pageData: VisitPageData }) {
  const t = useTranslations("visits.findings")
  const locale = useLocale()
  if (findings.length === 0) return null
  const actions = { waive: waiveFindingAction, unwaive: unwaiveFindingAction }
  return (
    <Panel title={t("title")}>
      <ul className="m-0 list-none p-0">
        {findings.map((finding) => {
          const { key, waived, source } = finding
          const text = findingText(finding, event.zone, locale)
          const blocks = blocksPublishing(finding)
          const Waiver = waived ? UnwaiveButton : WaiveButton
          return (
            <li
              key={key}
              className="flex flex-wrap items-start gap-x-3 gap-y-1 border-line-2 border-b px-4 py-2.5 last:border-b-0"
            >
              <Badge tone={waived ? "neutral" : blocks ? "seal" : "amber"} mark>
                {t(waived ? "waived" : blocks ? "blocks" : "warns")}
              </Badge>
              <div className="min-w-0 flex-1 basis-56 break-words">
                <div>{text}</div>
                {source === OFFICE_PRACTICE ? null : (
                  <div lang="zh-CN" className="text-ink-2 text-sm">
                    {source}
                  </div>
                )}
                {waived ? <WaivedBy waiver={waived} zone={event.zone} /> : null}
              </div>
              {mayEdit ? (
                <Waiver eventId={event.id} findingKey={waived?.findingKey ?? key} text={text} actions={actions} />
              ) : null}
            </li>
          )
        })}
      </ul>
    </Panel>
  )
}
