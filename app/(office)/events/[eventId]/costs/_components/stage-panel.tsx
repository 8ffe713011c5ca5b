import { useLocale, useTranslations } from "next-intl"
import { PaperGaps } from "@/components/session/documents/paper-gaps"
import { FormDialog } from "@/components/ui/action-form"
import { Badge } from "@/components/ui/badge"
import { FactList } from "@/components/ui/fact-list"
import { TextAreaField } from "@/components/ui/field"
import { FileLink } from "@/components/ui/file-link"
import { Callout, Panel } from "@/components/ui/panel"
import type { PaperGap } from "@/lib/kernel/official/gaps"
import { momentLabel } from "@/lib/kernel/zoned"
import type { CostPageData, EventCosts } from "@/lib/logistics/costs/queries/costs"
import { settlementGaps } from "@/lib/logistics/costs/rules/gaps"
import { againstQuota, figuresMark, officeFenOf } from "@/lib/logistics/costs/rules/sums"
import { sumRows } from "@/lib/logistics/costs/rules/words"
import { MEETING_PARTS, type Stage } from "@/lib/logistics/costs/schema"
import { signCostsAction } from "../actions"
import { BillDiffers, CorrectionDialog, Corrections, FaresDiffer } from "./corrections"
import { LinesTable, useYuan } from "./money"

type Props = { pageData: CostPageData; costs: EventCosts; stage: Stage; today: string }

function SignDialog({ pageData: { event }, costs, stage, gaps }: Omit<Props, "today"> & { gaps: readonly PaperGap[] }) {
  const locale = useLocale()
  const t = useTranslations("costs")
  const yuan = useYuan()
  const figures = costs.present[stage]
  const { over } = againstQuota(figures)
  const rows = sumRows(figures, t).flatMap(({ label, fen }) => (fen === null ? [] : [[label, yuan(fen)] as const]))
  return (
    <FormDialog
      label={t(costs.signed[stage] ? "sign.again" : `sign.${stage}`)}
      lead={t(`sign.leads.${stage}`)}
      size="sm"
      action={signCostsAction}
      fixed={{ eventId: event.id, stage, locale, seen: figuresMark(figures) }}
      submit={t(`sign.submits.${stage}`)}
      done={t(`sign.done.${stage}`)}
    >
      <FactList rows={rows} />
      <PaperGaps gaps={gaps} signing />
      {over > 0 ? <Callout tone="amber" title={t("over", { amount: yuan(over) })} /> : null}
      <TextAreaField
        name="note"
        label={t(over > 0 ? "sign.whyOver" : "note")}
        required={over > 0}
        maxLength={300}
        rows={2}
      />
    </FormDialog>
  )
}

/** The budget or the settlement: its lines, signing it, and its papers. */
export function StagePanel({ pageData, costs, stage, today }: Props) {
  const t = useTranslations("costs")
  const locale = useLocale()
  const yuan = useYuan()
  const { event, maySign } = pageData
  const signed = costs.signed[stage]
  const isSettled = costs.signed.settlement !== null
  const title = t(`stages.${stage}`)
  if (stage === "settlement" && !signed && today < event.startsOn)
    return (
      <Panel title={title} padded>
        <p className="m-0 text-ink-2">{t("settleLater", { day: event.endsOn })}</p>
      </Panel>
    )
  const shown = (isSettled && signed) || costs.present[stage]
  const differs = signed !== null && figuresMark(signed) !== figuresMark(shown)
  const gaps = stage === "settlement" && !signed ? settlementGaps(event.id, costs, { t, locale }) : []
  const isDue = stage === "budget" || today >= event.endsOn
  const paper = `/api/events/${event.id}/documents/costs?paper=${stage}`
  const deputies = pageData.mayKeep ? costs.participants.filter(({ category }) => category === "DEPUTY") : []
  return (
    <Panel
      title={title}
      aside={
        <Badge tone={signed ? "pine" : "neutral"} mark>
          {t(signed ? `signed.${stage}` : `unsigned.${stage}`)}
        </Badge>
      }
      actions={
        <>
          {maySign && !isSettled && isDue && (!signed || differs) ? (
            <SignDialog pageData={pageData} costs={costs} stage={stage} gaps={gaps} />
          ) : null}
          {maySign && signed && stage === "settlement" ? (
            <CorrectionDialog
              eventId={event.id}
              settlement={signed}
              parts={[...MEETING_PARTS, "subsidy"]}
              deputies={deputies}
            />
          ) : null}
          <FileLink href={paper} size="sm">
            {t(`print.${stage}`)}
          </FileLink>
          <FileLink href={`${paper}&format=xlsx`} size="sm">
            {t("excel")}
          </FileLink>
        </>
      }
    >
      {signed && differs ? (
        <div className="p-3">
          <Callout tone="amber" title={t("differs")}>
            {t("differsBody", { signed: yuan(officeFenOf(signed.lines)), present: yuan(officeFenOf(shown.lines)) })}
          </Callout>
        </div>
      ) : null}
      {stage === "settlement" && costs.billDiffersFen !== 0 ? (
        <div className="p-3">
          <BillDiffers pageData={pageData} />
        </div>
      ) : null}
      {stage === "settlement" && signed ? (
        <FaresDiffer
          eventId={pageData.event.id}
          settlement={signed}
          parts={["other"]}
          fen={costs.faresDifferFen}
          mayCorrect={pageData.maySign}
        />
      ) : null}
      <LinesTable label={title} lines={shown.lines} />
      <div className="pt-2">
        {signed ? (
          <p className="m-0 break-words px-4 pb-2 text-ink-2">
            {[signed.byName, momentLabel(signed.at, event.zone, locale), signed.note].filter(Boolean).join(" · ")}
          </p>
        ) : null}
        {gaps.length > 0 ? (
          <div className="px-3 pb-3">
            <PaperGaps gaps={gaps} />
          </div>
        ) : null}
        {!isDue && !signed ? (
          <p className="m-0 px-4 pb-2 text-ink-2">{t("settleLater", { day: event.endsOn })}</p>
        ) : null}
        {signed && pageData.mayKeep ? <Corrections settlement={signed} zone={event.zone} /> : null}
      </div>
    </Panel>
  )
}
