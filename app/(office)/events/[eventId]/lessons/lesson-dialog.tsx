"use client"

import { useTranslations } from "next-intl"
import { FormDialog } from "@/components/ui/action-form"
import { SelectField, TextField } from "@/components/ui/field"
import { FieldGroup, optionsFor } from "@/components/ui/field-group"
import { WORK_AREAS } from "@/lib/core/findings/schema/areas"
import { LESSON_FORMS, LESSON_LIMITS, type Proposed } from "@/lib/workflows/lessons/schema"
import { keepLessonAction } from "./actions"

/** Words a lesson and keeps it. One without a text is new. */
export function LessonDialog({ eventId, lesson }: { eventId: string; lesson: Proposed }) {
  const t = useTranslations("lessons")
  const areas = useTranslations("tasks.areas")
  const { source, key, text, cause, area, form, leadDays } = lesson
  return (
    <FormDialog
      label={t(text ? "change" : "add")}
      about={text || undefined}
      size={text ? "sm" : "md"}
      lead={cause}
      submit={t("save")}
      action={keepLessonAction}
      fixed={{ eventId, source, key }}
    >
      <TextField name="text" label={t("text")} defaultValue={text} maxLength={LESSON_LIMITS.text} required />
      <FieldGroup>
        <SelectField name="form" label={t("form")} defaultValue={form}>
          {optionsFor(LESSON_FORMS, (choice) => t(`forms.${choice}`))}
        </SelectField>
        <SelectField name="area" label={t("area")} defaultValue={area}>
          {optionsFor(WORK_AREAS, (choice) => areas(choice))}
        </SelectField>
        <TextField
          name="leadDays"
          type="number"
          label={t("leadDays")}
          defaultValue={leadDays}
          min={1}
          max={LESSON_LIMITS.leadDays}
          required
        />
      </FieldGroup>
    </FormDialog>
  )
}
