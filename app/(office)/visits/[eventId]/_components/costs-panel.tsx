import { useLocale, useTranslations } from "next-intl"
import {
  CorrectionDialog,
  Corrections,
  FaresDiffer,
} from "@/app/(office)/events/[eventId]/costs/_components/corrections"
import { ItemDialogs } from "@/app/(office)/events/[eventId]/costs/_components/items-panel"
import { LinesTable, useYuan, YuanField } from "@/app/(office)/events/[eventId]/costs/_components/money"
import { correctCostsAction, saveCostItemAction } from "@/app/(office)/events/[eventId]/costs/actions"
import { PaperGaps } from "@/components/session/documents/paper-gaps"
import { FormDialog } from "@/components/ui/action-form"
import { FactList } from "@/components/ui/fact-list"
import { TextField } from "@/components/ui/field"
import { FileLink } from "@/components/ui/file-link"
import { Panel } from "@/components/ui/panel"
import { momentLabel } from "@/lib/kernel/zoned"
import { fenIn, officeFenOf } from "@/lib/logistics/costs/rules/sums"
import { type CostPart, QUOTA_PARTS } from "@/lib/logistics/costs/schema"
import type { VisitPageData } from "@/lib/logistics/visits/queries/visit"
import { approvalGaps, visitGaps } from "@/lib/logistics/visits/queries/words"
import { visitMark } from "@/lib/logistics/visits/rules/approval"
import { settleVisitAction } from "../../actions"

const partsOf = ({ visit }: VisitPageData): readonly CostPart[] =>
  visit.kind === "reception" ? ["other", "guests", "collected"] : QUOTA_PARTS

function Sums({ pageData: { visit, settlement } }: { pageData: VisitPageData }) {
  const t = useTranslations("visits.costs")
  const yuan = useYuan()
  const { lines } = settlement ?? visit
  const ofGuests: [string, string][] = [
    [t("guests"), yuan(fenIn(lines, ["guests"]))],
    [t("collected"), yuan(fenIn(lines, ["collected"]))],
    [t(visit.owedFen < 0 ? "overpaid" : "owed"), yuan(Math.abs(visit.owedFen))],
  ]
  return <FactList rows={[[t("office"), yuan(officeFenOf(lines))], ...(visit.kind === "reception" ? ofGuests : [])]} />
}

/** Enters what the guests have paid: as an item, or after the settlement as a further entry. */
function CollectDialog({ pageData: { event, visit, settlement } }: { pageData: VisitPageData }) {
  const t = useTranslations("visits")
  const form = { label: t("costs.collect"), size: "sm", submit: t("save") } as const
  const fixed = { eventId: event.id, part: "collected" } as const
  const fields = (
    <>
      <YuanField name={settlement ? "amount" : "budget"} label={t("costs.amount")} fen={visit.owedFen} required />
      <TextField
        name={settlement ? "reason" : "title"}
        label={t("costs.receipt")}
        maxLength={60}
        defaultValue={t("costs.paid")}
        required
      />
    </>
  )
  return settlement ? (
    <FormDialog {...form} action={correctCostsAction} fixed={{ ...fixed, after: settlement.lines.length }}>
      {fields}
    </FormDialog>
  ) : (
    <FormDialog {...form} action={saveCostItemAction} fixed={fixed}>
      {fields}
    </FormDialog>
  )
}

function CostDialogs({ pageData, today }: { pageData: VisitPageData; today: string }) {
  const t = useTranslations("visits.costs")
  const { event, visit, settlement, requests, mayEdit, mayRun } = pageData
  const locale = useLocale()
  const isApproved = approvalGaps(event.id, visit, locale).length === 0
  return (
    <>
      {mayEdit ? <ItemDialogs eventId={event.id} parts={partsOf(pageData)} /> : null}
      {mayRun && visit.owedFen > 0 && visit.state !== "cancelled" ? <CollectDialog pageData={pageData} /> : null}
      {mayRun && settlement ? (
        <CorrectionDialog
          eventId={event.id}
          settlement={settlement}
          parts={[...new Set(["meals" as const, ...partsOf(pageData)])]}
        />
      ) : null}
      {mayEdit && today >= event.endsOn ? (
        <FormDialog
          label={t("settle")}
          lead={t("settleLead")}
          size="sm"
          tone={isApproved ? "primary" : "plain"}
          action={settleVisitAction}
          fixed={{ eventId: event.id, locale, seen: visitMark(visit) }}
          submit={t("settleNow")}
          done={t("settled")}
        >
          <Sums pageData={pageData} />
          <PaperGaps gaps={visitGaps(event.id, visit, requests, locale)} signing={isApproved} />
        </FormDialog>
      ) : null}
      <FileLink href={`/api/events/${event.id}/documents/visit?paper=list&format=xlsx`} size="sm">
        {t("excel")}
      </FileLink>
    </>
  )
}

/** What the visit costs the office and its guests, up to the settlement and its corrections. */
export function CostsPanel({ pageData, today }: { pageData: VisitPageData; today: string }) {
  const t = useTranslations("visits.costs")
  const locale = useLocale()
  const yuan = useYuan()
  const { event, visit, settlement, items, mayEdit } = pageData
  const signed =
    settlement && t("settledBy", { name: settlement.byName, time: momentLabel(settlement.at, event.zone, locale) })
  const later = mayEdit && today < event.endsOn ? t("settleLater", { day: event.endsOn }) : null
  return (
    <div id="costs" className="min-w-0">
      <Panel title={t("title")} aside={signed ?? later} actions={<CostDialogs pageData={pageData} today={today} />}>
        {settlement ? (
          <FaresDiffer
            eventId={event.id}
            settlement={settlement}
            parts={[visit.kind === "reception" ? "guests" : "other"]}
            fen={pageData.faresDifferFen}
            mayCorrect={pageData.mayRun}
          />
        ) : null}
        <LinesTable label={t("title")} lines={(settlement ?? visit).lines} />
        <div className="px-4 py-3">
          <Sums pageData={pageData} />
        </div>
        {(mayEdit ? items : []).map((item) => (
          <div key={item.id} className="flex flex-wrap items-center gap-x-3 border-line-2 border-t px-4 py-1.5">
            <span className="min-w-0 break-words">{`${item.title} · ${yuan(item.budgetFen)}`}</span>
            <ItemDialogs eventId={event.id} item={item} parts={partsOf(pageData)} />
          </div>
        ))}
        {settlement ? <Corrections settlement={settlement} zone={event.zone} /> : null}
      </Panel>
    </div>
  )
}
