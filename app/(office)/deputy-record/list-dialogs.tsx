import { useTranslations } from "next-intl"
import { PersonPicker } from "@/components/core/directory/person-picker"
import { FormDialog } from "@/components/ui/action-form"
import { CheckField, TextField } from "@/components/ui/field"
import { FieldGroup } from "@/components/ui/field-group"
import type { Records } from "@/lib/deputies/deputy-record/queries/records"
import { FIGURES } from "@/lib/deputies/deputy-record/schema/record"
import { addRecordEntriesAction, saveRecordPointsAction } from "./actions"
import { EntryFields } from "./entry-fields"

/** Enters one thing for several deputies, or for whole delegations. */
export function AddForManyDialog({ records: { body, delegations, year, today } }: { records: Records }) {
  const t = useTranslations("deputyRecord")
  return (
    <FormDialog
      wide
      tone="primary"
      label={t("entry.add")}
      lead={t("entry.addLead")}
      submit={t("save")}
      done={t("entry.added")}
      action={addRecordEntriesAction}
      fixed={{ bodyId: body.id }}
    >
      <EntryFields year={year} today={today} />
      <PersonPicker name="personIds" label={t("entry.deputies")} />
      {delegations.length > 0 ? (
        <FieldGroup legend={t("entry.delegations")} least={170}>
          {delegations.map((name) => (
            <CheckField key={name} name="delegations[]" value={name} label={name} />
          ))}
        </FieldGroup>
      ) : null}
    </FormDialog>
  )
}

export function PointsDialog({ records: { body, year, points } }: { records: Records }) {
  const t = useTranslations("deputyRecord")
  return (
    <FormDialog
      label={t("points.title")}
      lead={t("points.lead", { year: String(year) })}
      submit={t("save")}
      done={t("saved")}
      action={saveRecordPointsAction}
      fixed={{ bodyId: body.id, fromYear: year }}
    >
      {FIGURES.map((figure, at) => (
        <div key={figure} className="grid grid-cols-3 items-end gap-2">
          <span className="py-1.5">{t(`figure.${figure}`)}</span>
          {(["each", "most"] as const).map((part) => (
            <TextField
              key={part}
              name={`points.${figure}.${part}`}
              type="number"
              step={0.01}
              min={part === "each" ? -100 : 0}
              max={part === "each" ? 100 : 1000}
              label={t(`points.${part}`)}
              hideLabel={at > 0}
              aria-label={`${t(`figure.${figure}`)} ${t(`points.${part}`)}`}
              defaultValue={points[figure]?.[part]}
            />
          ))}
        </div>
      ))}
    </FormDialog>
  )
}
