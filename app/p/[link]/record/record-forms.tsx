import type { ReactNode } from "react"
import { Choice, Send } from "@/components/session/itinerary/form-parts"
import { optionsFor } from "@/components/ui/field-group"
import type { DeputyRecord } from "@/lib/deputies/deputy-record/queries/records"
import { lineText, type RecordWords } from "@/lib/deputies/deputy-record/rules/words"
import { ENTRY_KINDS, RECORD_LIMITS } from "@/lib/deputies/deputy-record/schema/record"

export type Typed = Readonly<Record<string, string | undefined>>
/** `wrong`: the fields for which the form was refused. */
type Props = { action: string; record: DeputyRecord; typed: Typed; wrong: readonly string[]; t: RecordWords }

const FIELD =
  "min-h-11 w-full rounded-md border border-line bg-white px-2.5 py-1.5 text-[1em] aria-[invalid=true]:border-seal"

const Labelled = ({ label, children }: { label: string; children: ReactNode }) => (
  // biome-ignore lint/a11y/noLabelWithoutControl: the control is among the children
  <label className="mb-2 block">
    <span className="mb-1 block text-[0.9em] text-ink-2">{label}</span>
    {children}
  </label>
)

const control = ({ typed, wrong }: Props, name: string) => ({
  name,
  defaultValue: typed[name],
  "aria-invalid": wrong.includes(name) || undefined,
  className: FIELD,
})

/** A new entry, or with `typed.entryId` one that is not confirmed. */
export function EntryForm(props: Props) {
  const { action, record, typed, t } = props
  return (
    <form method="post" action={action}>
      <input type="hidden" name="entryId" value={typed.entryId ?? ""} />
      <Choice name="kind" label={t("column.kind")} value={typed.kind}>
        {optionsFor(ENTRY_KINDS, (kind) => t(`figure.${kind}`))}
      </Choice>
      <Labelled label={t("column.day")}>
        <input
          {...control(props, "day")}
          type="date"
          required
          max={record.today}
          defaultValue={typed.day ?? record.today}
        />
      </Labelled>
      <Labelled label={t("column.title")}>
        <input
          {...control(props, "title")}
          type="text"
          required
          maxLength={RECORD_LIMITS.title}
          placeholder={t("entry.titleHint")}
        />
      </Labelled>
      <Labelled label={t("entry.note")}>
        <textarea {...control(props, "note")} rows={3} maxLength={RECORD_LIMITS.note} />
      </Labelled>
      <label className="mb-2 flex min-h-11 items-center gap-2">
        <input type="checkbox" name="withheld" defaultChecked={Boolean(typed.withheld)} className="h-6 w-6 shrink-0" />
        {t("entry.withheld")}
      </label>
      <Send>{t("own.send")}</Send>
    </form>
  )
}

export function CorrectionForm(props: Props) {
  const { action, record, typed, t } = props
  return (
    <form method="post" action={action}>
      <input type="hidden" name="year" value={record.year} />
      <Choice optional name="about" label={t("own.about")} value={typed.about ?? ""}>
        <option value="">{t("own.missing")}</option>
        {optionsFor([...new Set(record.lines.map((line) => lineText(line, t)))], (text) => text)}
      </Choice>
      <Labelled label={t("own.whatIsWrong")}>
        <textarea {...control(props, "text")} rows={3} required minLength={2} maxLength={RECORD_LIMITS.note} />
      </Labelled>
      <Send>{t("own.sendRequest")}</Send>
    </form>
  )
}

export const TakeBackForm = ({ action, id, label }: { action: string; id: string; label: string }) => (
  <form method="post" action={action}>
    <input type="hidden" name="takeBack" value={id} />
    <Send>{label}</Send>
  </form>
)
