import type { Translator } from "next-intl"
import type { Assembly } from "@/lib/core/events/rules/assembly"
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

/** Outside a congress, the fields of the presidium show only if they are `inUse`: somebody in the event has a value. */
export const fieldsShown = <Field extends string>(
  fields: readonly Field[],
  assembly: Assembly,
  inUse: readonly string[],
): Field[] =>
  fields.filter((field) => assembly === "congress" || !OF_PRESIDIUM.includes(field) || inUse.includes(field))
