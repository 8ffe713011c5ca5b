import type { Translator } from "next-intl"
import { ASSEMBLIES, type Assembly } from "@/lib/core/events/rules/assembly"
import type { FieldName } from "../schema/fields"

/** A field, or a column of the list. */
type Labelled = FieldName | "needs"
type Words = Translator<"people">

const OF_PRESIDIUM: readonly string[] = ["presidiumDuty", "executiveGroup"] satisfies FieldName[]

/** The label of a field outside a congress, where that differs. The import knows these as headings too. */
export const labelOutsideCongress = (field: Labelled, assembly: Assembly, t: Words): string | null =>
  assembly !== "congress" && (field === "groupName" || field === "duty" || field === "rank")
    ? t(`outsideCongress.${field}`)
    : null

export const fieldLabel = (field: Labelled, assembly: Assembly, t: Words): string =>
  labelOutsideCongress(field, assembly, t) ?? t(`fields.${field}`)

/**
 * The fields that this kind of event shows. Those of the presidium outside a congress, and access needs, table and honorific inside one, show
 * only if they are `inUse`: somebody has a value.
 */
export function fieldsShown<Field extends string>(
  fields: readonly Field[],
  assembly: Assembly,
  inUse: readonly string[],
): Field[] {
  const { hasPresidium, recordsEthnicity, followsCongressRules } = ASSEMBLIES[assembly]
  return fields.filter((field) => {
    if (field === "sex" || field === "ethnicity") return recordsEthnicity
    if (inUse.includes(field)) return true
    return field === "accessNeeds" || field === "tableName" || field === "honorific"
      ? !followsCongressRules
      : hasPresidium || !OF_PRESIDIUM.includes(field)
  })
}
