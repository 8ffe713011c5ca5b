"use client"

import { useTranslations } from "next-intl"
import { NewNameField } from "@/components/core/directory/new-name-field"
import { UnitPicker } from "@/components/core/directory/unit-picker"
import { useAssembly } from "@/components/core/events/assembly"
import { CheckField, SelectField, TextAreaField, TextField } from "@/components/ui/field"
import { fieldLabel } from "@/lib/core/people/rules/field-label"
import { fieldText } from "@/lib/core/people/rules/field-text"
import type { Draft, Typed } from "@/lib/core/people/rules/typed-value"
import { type GroupRow, inputOf, type ParticipantInput } from "@/lib/core/people/schema"
import { FIELD_NAMES, type FieldName, fieldOf, NEEDS_FIELDS } from "@/lib/core/people/schema/fields"
import { FieldChoices, isChosen } from "./field-choices"
import { PhoneField } from "./phone-field"

const MAIN_FIELDS: readonly FieldName[] = ["name", "unit", "post", "phone", "category"]

/** The six fields that the form shows at first, the other open ones, and needs, which are personal data. */
export function formParts(hasDelegations: boolean): Record<"main" | "other" | "needs", readonly FieldName[]> {
  const main: FieldName[] = [...MAIN_FIELDS, hasDelegations ? "groupName" : "email"]
  const isOther = (field: FieldName): boolean =>
    !main.includes(field) && (fieldOf(field).owner === "person" || Boolean(fieldOf(field).open))
  return { main, other: FIELD_NAMES.filter(isOther), needs: NEEDS_FIELDS }
}

type Props = {
  fields: readonly FieldName[]
  draft: Draft
  /** Fields whose value was refused. */
  wrong: readonly string[]
  groups: readonly GroupRow[]
  isNew: boolean
  change: (field: keyof ParticipantInput, typed: Typed) => void
}

/** The controls for these fields, as defined in the table of fields: text lines, then ticks, then long texts. */
export function PersonFields({ fields, draft, wrong, groups, isNew, change }: Props) {
  const t = useTranslations("people")
  const assembly = useAssembly()
  const bad = useTranslations("refusals")("bad_input")
  const ofKind = (...kinds: string[]) => fields.filter((field) => kinds.includes(fieldOf(field).kind))
  const ticks = ofKind("tick")
  const common = (field: FieldName) => ({
    label: fieldLabel(field, assembly, t),
    value: String(draft[inputOf(field)]),
    error: wrong.includes(inputOf(field)) ? bad : undefined,
    onChange: (event: { target: { value: string } }) => change(inputOf(field), event.target.value),
  })
  return (
    <div className="grid gap-3 sm:grid-cols-2">
      {ofKind("line", "number", "choice").map((field) => {
        const { kind, limit, keyboard } = fieldOf(field)
        if (field === "unit")
          return <UnitPicker key={field} {...common(field)} onChange={(unit) => change(field, unit)} />
        const Line = field === "name" && isNew ? NewNameField : field === "phone" ? PhoneField : TextField
        return isChosen(field, assembly) ? (
          <SelectField key={field} {...common(field)}>
            <FieldChoices field={field} value={common(field).value} groups={groups} />
          </SelectField>
        ) : (
          <Line
            key={field}
            {...common(field)}
            value={field === "diet" ? fieldText(field, draft.diet, t) : common(field).value}
            maxLength={limit}
            inputMode={kind === "number" ? "numeric" : keyboard}
            required={field === "name"}
            autoComplete="off"
          />
        )
      })}
      {ticks.length > 0 ? (
        <div className="flex flex-wrap gap-x-6 sm:col-span-2">
          {ticks.map((field) => (
            <CheckField
              key={field}
              label={fieldLabel(field, assembly, t)}
              checked={draft[inputOf(field)] === true}
              onChange={(event) => change(inputOf(field), event.target.checked)}
            />
          ))}
        </div>
      ) : null}
      {ofKind("paragraph").map((field) => (
        <TextAreaField key={field} {...common(field)} className="sm:col-span-2" maxLength={fieldOf(field).limit} />
      ))}
    </div>
  )
}
