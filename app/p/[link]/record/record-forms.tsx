import type { Typed } from "@/app/_link/answer-form"
import { optionsFor } from "@/components/ui/field-group"
import { Choice, DayOrTime, Hidden, Line, LongText, Send, Tick } from "@/components/ui/link-fields"
import { LinkForm } from "@/components/ui/link-form"
import type { DeputyRecord } from "@/lib/deputies/deputy-record/queries/records"
import { lineText, type RecordWords } from "@/lib/deputies/deputy-record/rules/words"
import { ENTRY_KINDS, RECORD_LIMITS } from "@/lib/deputies/deputy-record/schema/record"

/** `wrong`: the fields for which the form was refused. */
type Props = { action: string; record: DeputyRecord; typed: Typed; wrong: readonly string[]; t: RecordWords }

const fieldOf = ({ typed, wrong }: Props, name: string) => ({ name, value: typed[name], isWrong: wrong.includes(name) })

/** A new entry, or with `typed.entryId` one that is not confirmed. */
export function EntryForm(props: Props) {
  const { action, record, typed, t } = props
  const entryId = typed.entryId ?? ""
  return (
    <LinkForm name={`entry ${entryId}`} action={action}>
      <Hidden values={{ entryId }} />
      <Choice name="kind" label={t("column.kind")} value={typed.kind}>
        {optionsFor(ENTRY_KINDS, (kind) => t(`figure.${kind}`))}
      </Choice>
      <DayOrTime
        {...fieldOf(props, "day")}
        required
        type="date"
        label={t("column.day")}
        max={record.today}
        value={typed.day ?? record.today}
      />
      <Line
        {...fieldOf(props, "title")}
        required
        label={t("column.title")}
        max={RECORD_LIMITS.title}
        placeholder={t("entry.titleHint")}
      />
      <LongText {...fieldOf(props, "note")} label={t("entry.note")} max={RECORD_LIMITS.note} />
      <Tick name="withheld" isTicked={Boolean(typed.withheld)}>
        {t("entry.withheld")}
      </Tick>
      <Send>{t("own.send")}</Send>
    </LinkForm>
  )
}

export function CorrectionForm(props: Props) {
  const { action, record, typed, t } = props
  return (
    <LinkForm name={`correction ${record.year}`} action={action}>
      <Hidden values={{ year: record.year }} />
      <Choice optional name="about" label={t("own.about")} value={typed.about ?? ""}>
        <option value="">{t("own.missing")}</option>
        {optionsFor([...new Set(record.lines.map((line) => lineText(line, t)))], (text) => text)}
      </Choice>
      <LongText {...fieldOf(props, "text")} required label={t("own.whatIsWrong")} min={2} max={RECORD_LIMITS.note} />
      <Send>{t("own.sendRequest")}</Send>
    </LinkForm>
  )
}

export const TakeBackForm = ({ action, id, label }: { action: string; id: string; label: string }) => (
  <LinkForm name={`take back ${id}`} action={action}>
    <Hidden values={{ takeBack: id }} />
    <Send>{label}</Send>
  </LinkForm>
)
