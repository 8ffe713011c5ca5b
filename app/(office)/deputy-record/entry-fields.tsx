import { useTranslations } from "next-intl"
import { CheckField, SelectField, TextAreaField, TextField } from "@/components/ui/field"
import { FieldGroup, optionsFor } from "@/components/ui/field-group"
import { DayField } from "@/components/ui/when-field"
import { ENTRY_KINDS, type Entry, RECORD_LIMITS } from "@/lib/deputies/deputy-record/schema/record"

/** The fields of an entry. A new one in the page of an earlier year has no day to begin with. */
export function EntryFields({ entry, year, today }: { entry?: Entry; year: number; today: string }) {
  const t = useTranslations("deputyRecord")
  return (
    <>
      <FieldGroup least={180}>
        <SelectField name="kind" label={t("column.kind")} defaultValue={entry?.kind}>
          {optionsFor(ENTRY_KINDS, (kind) => t(`figure.${kind}`))}
        </SelectField>
        <DayField
          name="day"
          required
          max={today}
          label={t("column.day")}
          defaultValue={entry?.day ?? (today.startsWith(String(year)) ? today : "")}
        />
      </FieldGroup>
      <TextField
        name="title"
        required
        maxLength={RECORD_LIMITS.title}
        label={t("column.title")}
        hint={t("entry.titleHint")}
        defaultValue={entry?.title}
      />
      <TextAreaField name="note" maxLength={RECORD_LIMITS.note} label={t("entry.note")} defaultValue={entry?.note} />
      <CheckField name="withheld" label={t("entry.withheld")} defaultChecked={entry?.withheld} />
    </>
  )
}
