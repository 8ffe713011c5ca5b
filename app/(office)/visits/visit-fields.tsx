import { useTranslations } from "next-intl"
import { TextAreaField, TextField } from "@/components/ui/field"
import { FieldGroup } from "@/components/ui/field-group"
import { DayField } from "@/components/ui/when-field"
import type { VisitKind } from "@/lib/logistics/visits/schema"
import type { VisitFields as Values } from "@/lib/logistics/visits/schema/inputs"

/** Who comes, why and when. */
export function VisitFields({ kind, given }: { kind: VisitKind; given?: Values }) {
  const t = useTranslations("visits")
  return (
    <>
      <TextField name="unit" label={t(`unit.${kind}`)} maxLength={60} defaultValue={given?.unit} required />
      <TextAreaField
        name="purpose"
        label={t("purpose")}
        rows={2}
        maxLength={300}
        defaultValue={given?.purpose}
        required
      />
      <FieldGroup least={200}>
        <DayField name="startsOn" endField="endsOn" label={t("startsOn")} defaultValue={given?.startsOn} required />
        <DayField name="endsOn" label={t("endsOn")} hint={t("endsOnHint")} defaultValue={given?.endsOn} />
      </FieldGroup>
      <TextField name="contact" label={t("contact")} maxLength={60} defaultValue={given?.contact} />
      <TextField name="title" label={t("name")} hint={t("nameHint")} maxLength={120} defaultValue={given?.title} />
    </>
  )
}
