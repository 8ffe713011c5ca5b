import { useTranslations } from "next-intl"
import type { ReactElement } from "react"
import type { z } from "zod"
import { FormDialog } from "@/components/ui/action-form"
import { CheckField, SelectField, TextAreaField, TextField } from "@/components/ui/field"
import { FieldGroup, optionsFor } from "@/components/ui/field-group"
import { MoreFields } from "@/components/ui/more-fields"
import { DayAndTimeField } from "@/components/ui/when-field"
import { possibleCategories } from "@/lib/core/people/rules/categories"
import type { StoredLetter } from "@/lib/session/letters/queries"
import { tellsOfChange } from "@/lib/session/letters/rules/draft"
import { LETTER_ANNEXES, LETTER_PARTS, type letterInput } from "@/lib/session/letters/schema"
import { editLetterAction } from "../actions"
/** All fields of a letter. */
export function LetterForm({ letter, fixed }: { letter: StoredLetter; fixed: z.output<typeof letterInput> }) {
  const t = useTranslations("letters")
  const people = useTranslations("people")
  const field = (
    name:
      | (typeof LETTER_PARTS)[number]
      | "title"
      | "basis"
      | "issuer"
      | "series"
      | "addressees"
      | "contact"
      | "copiesTo"
      | "answerBy"
      | "format"
      | "leadDays"
      | "leadMonths",
  ) => ({ name: `fields.${name}`, label: t(`fields.${name}`), defaultValue: letter[name] })
  const parts = LETTER_PARTS.filter((part) => tellsOfChange(letter.kind) || (part !== "reason" && part !== "changes"))
  // The plan words the other parts.
  const typedPart = tellsOfChange(letter.kind) ? "reason" : "requirements"
  const textArea = (part: "basis" | (typeof LETTER_PARTS)[number]): ReactElement => (
    <TextAreaField
      key={part}
      {...field(part)}
      rows={Math.min(8, letter[part].split("\n").length + 1)}
      maxLength={4000}
    />
  )
  return (
    <FormDialog
      wide
      size="sm"
      label={t("edit")}
      lead={letter.signed ? t("editSigned") : undefined}
      submit={t("save")}
      action={editLetterAction}
      fixed={{ ...fixed, edit: "fields" }}
    >
      <FieldGroup least={240}>
        <TextField {...field("issuer")} maxLength={40} />
        <TextField {...field("series")} maxLength={12} />
      </FieldGroup>
      <TextAreaField {...field("title")} rows={2} required maxLength={120} />
      <TextField {...field("addressees")} maxLength={500} />
      {textArea(typedPart)}
      <DayAndTimeField
        {...field("answerBy")}
        dateAlone="endOfDay"
        defaultValue={String(field("answerBy").defaultValue)}
      />
      <MoreFields label={t("bodyFields")}>
        {(["basis", ...parts] as const).filter((part) => part !== typedPart).map(textArea)}
      </MoreFields>
      <MoreFields label={t("otherFields")}>
        <FieldGroup least={240}>
          <SelectField {...field("format")}>
            {optionsFor(["letter", "full"] as const, (format) => t(`formats.${format}`))}
          </SelectField>
          <TextField {...field("contact")} maxLength={100} />
          <TextField {...field("copiesTo")} maxLength={200} />
          <TextField {...field("leadDays")} hint={t("leadHint")} type="number" min={0} max={90} />
          <TextField {...field("leadMonths")} hint={t("leadMonthsHint")} type="number" min={0} max={6} />
          {(["workingDays", "sealed"] as const).map((name) => (
            <CheckField key={name} name={`fields.${name}`} label={t(`fields.${name}`)} defaultChecked={letter[name]} />
          ))}
        </FieldGroup>
        <FieldGroup legend={t("annexes")}>
          {LETTER_ANNEXES.map((annex) => (
            <CheckField
              key={annex}
              name="fields.annexes[]"
              value={annex}
              label={t(`annex.${annex}`)}
              defaultChecked={letter.annexes.includes(annex)}
            />
          ))}
        </FieldGroup>
        <FieldGroup legend={t("categories")} least={120}>
          {possibleCategories().map((category) => (
            <CheckField
              key={category}
              name="fields.categories[]"
              value={category}
              label={people(`category.${category}`)}
              defaultChecked={letter.categories.includes(category)}
            />
          ))}
        </FieldGroup>
      </MoreFields>
    </FormDialog>
  )
}
