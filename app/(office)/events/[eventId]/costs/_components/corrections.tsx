import { useLocale, useTranslations } from "next-intl"
import { Picker } from "@/components/core/directory/picker"
import { FormDialog } from "@/components/ui/action-form"
import { SelectField, TextField } from "@/components/ui/field"
import { optionsFor } from "@/components/ui/field-group"
import { Callout } from "@/components/ui/panel"
import { searchablePeople } from "@/lib/core/people/queries/search-keys"
import { momentLabel, type Zone } from "@/lib/kernel/zoned"
import type { CostPageData } from "@/lib/logistics/costs/queries/costs"
import { billDiffersText, faresDifferText, lineWords } from "@/lib/logistics/costs/rules/words"
import type { CostPart, CostStatement } from "@/lib/logistics/costs/schema"
import { correctCostsAction } from "../actions"
import { useYuan, YuanField } from "./money"

type Props = {
  eventId: string
  settlement: CostStatement
  parts: readonly CostPart[]
  /** Whose subsidy can be corrected. */
  deputies?: readonly { id: string; name: string; groupName: string }[]
  /** The amount that the form proposes. */
  fen?: number
}

/** Adds a correcting entry to a settled account. */
export function CorrectionDialog({ eventId, settlement, parts, deputies = [], fen }: Props) {
  const t = useTranslations("costs")
  return (
    <FormDialog
      label={t(fen === undefined ? "correction.open" : "correction.ofDifference")}
      lead={t("correction.lead")}
      size="sm"
      action={correctCostsAction}
      fixed={{ eventId, after: settlement.lines.length }}
      submit={t("correction.submit")}
    >
      <SelectField name="part" label={t("part")}>
        {optionsFor(parts, (part) => t(`parts.${part}`))}
      </SelectField>
      {deputies.length > 0 ? (
        <Picker name="participationId" label={t("correction.deputy")} from={searchablePeople(deputies)} />
      ) : null}
      <YuanField name="amount" fen={fen} label={t("amount")} hint={t("correction.amountHint")} required />
      <TextField name="reason" label={t("correction.reason")} maxLength={120} required />
    </FormDialog>
  )
}

/** Who corrected what, and when. */
export function Corrections({ settlement, zone }: { settlement: CostStatement; zone: Zone }) {
  const t = useTranslations("costs")
  const locale = useLocale()
  const yuan = useYuan()
  return settlement.lines
    .map((line, index) => ({ ...line, number: index + 1 }))
    .filter(({ kind }) => kind === "correction")
    .map((line) => (
      <p key={line.number} className="m-0 break-words px-4 pb-2 text-ink-2">
        {[line.byName, momentLabel(line.at, zone, locale), lineWords(line, t)[0], yuan(line.fen)].join(" · ")}
      </p>
    ))
}

/** Says that the hotels' bills are no longer what was settled, and offers the correction. */
export function BillDiffers({ pageData: { event, costs, maySign } }: { pageData: CostPageData }) {
  const t = useTranslations("costs")
  const locale = useLocale()
  if (!costs?.signed.settlement || costs.billDiffersFen === 0) return null
  const fen = costs.billDiffersFen
  const correction = maySign ? (
    <CorrectionDialog key={fen} eventId={event.id} settlement={costs.signed.settlement} parts={["lodging"]} fen={fen} />
  ) : null
  return (
    <Callout tone="amber" title={billDiffersText(fen, t, locale)} action={correction}>
      {t("bill.mend")}
    </Callout>
  )
}

/** Says that the trips no longer cost what was settled, and offers the correction to whoever may enter it. */
export function FaresDiffer({ fen, mayCorrect, ...correction }: Props & { fen: number; mayCorrect: boolean }) {
  const t = useTranslations("costs")
  const locale = useLocale()
  if (fen === 0) return null
  const dialog = mayCorrect ? <CorrectionDialog key={fen} {...correction} fen={fen} /> : null
  return (
    <div className="p-3">
      <Callout tone="amber" title={faresDifferText(fen, t, locale)} action={dialog}>
        {t("fares.mend")}
      </Callout>
    </div>
  )
}
