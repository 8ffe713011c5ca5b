import { useTranslations } from "next-intl"
import { NewNameField } from "@/components/core/directory/new-name-field"
import { UnitPicker } from "@/components/core/directory/unit-picker"
import { PhoneField } from "@/components/core/people-form/phone-field"
import { CheckField, SelectField, TextField } from "@/components/ui/field"
import { FieldGroup, optionsFor } from "@/components/ui/field-group"
import { MoreFields } from "@/components/ui/more-fields"
import type { PersonDetails } from "@/lib/core/directory/schema/inputs"
import { fieldOf, SEXES } from "@/lib/core/people/schema/fields"
import { isCongressOffice } from "@/lib/kernel/office-profile"

type Props = {
  /** Without it the fields are those of a new person. */
  person?: PersonDetails
  /** The path under which the form gets them, with its dot. With one, the name may stay empty. */
  under?: string
}

/** A person's own details. */
export function PersonFields({ person, under = "" }: Props) {
  const t = useTranslations("people")
  const words = useTranslations("directory")
  const line = (field: Exclude<keyof PersonDetails, "sex" | "unit">) => {
    const Field = field === "name" && !person ? NewNameField : field === "phone" ? PhoneField : TextField
    return (
      <Field
        name={under + field}
        type={fieldOf(field).keyboard}
        label={t(`fields.${field}`)}
        defaultValue={person?.[field]}
        maxLength={fieldOf(field).limit}
        required={field === "name" && under === ""}
        autoComplete="off"
      />
    )
  }
  return (
    <>
      <FieldGroup least={200}>
        {line("name")}
        {line("phone")}
        <UnitPicker name={`${under}unit`} label={t("fields.unit")} given={person?.unit} />
        {line("post")}
      </FieldGroup>
      <MoreFields
        label={words("person.moreFields")}
        defaultOpen={Boolean(person?.sex || person?.ethnicity || person?.email)}
      >
        <FieldGroup least={200}>
          <SelectField name={`${under}sex`} label={t("fields.sex")} defaultValue={person?.sex ?? ""}>
            <option value="">{words("notStated")}</option>
            {optionsFor(SEXES, (sex) => t(`sex.${sex}`))}
          </SelectField>
          {isCongressOffice() || person?.ethnicity ? (
            line("ethnicity")
          ) : (
            <input type="hidden" name={`${under}ethnicity`} value="" />
          )}
          {line("email")}
        </FieldGroup>
      </MoreFields>
      {person ? null : <CheckField name={`${under}namesake`} label={words("person.namesake")} />}
    </>
  )
}
