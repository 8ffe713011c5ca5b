import type { Translator } from "next-intl"
import type { Assembly } from "@/lib/core/events/rules/assembly"
import { keptForExport } from "@/lib/core/imports/rules/kept"
import type { RosterPerson } from "../schema"
import { CATEGORIES, type FieldName, fieldOf, LISTED_FIELDS } from "../schema/fields"
import { categoryLabel } from "./categories"
import { fieldLabel, fieldsShown } from "./field-label"
import { fieldText } from "./field-text"
import { hasChosenRole } from "./heads"

/** `inUse`: the fields in which somebody in the event has a value, also outside the rows. */
type Headed = { assembly: Assembly; inUse: readonly string[] }

/** The list as a spreadsheet that can be imported again. `personal`: include personal data. */
export function rosterSheet(
  rows: readonly RosterPerson[],
  personal: boolean,
  t: Translator<"people">,
  { assembly, inUse }: Headed,
) {
  const used = rows.some(({ accessNeeds }) => accessNeeds) ? [...inUse, "accessNeeds"] : inUse
  const fields = fieldsShown(LISTED_FIELDS, assembly, used)
    .filter((name) => personal || fieldOf(name).open)
    // The column of duties says the other roles.
    .filter((name) => name !== "groupRole" || rows.some(hasChosenRole))
  // A few choices repeat in thousands of rows.
  const known = new Map<string, string>(
    CATEGORIES.map((category) => [`category ${category}`, categoryLabel(category, assembly, t)]),
  )
  const textOf = (name: FieldName, value: RosterPerson[FieldName]): string => {
    if (!fieldOf(name).coded) return fieldText(name, value, t)
    const key = `${name} ${value}`
    const text = known.get(key) ?? fieldText(name, value, t)
    known.set(key, text)
    return text
  }
  const keptOf = ({ keptColumns = [] }: RosterPerson) => ({ keptColumns })
  const kept = personal ? keptForExport(rows.map(keptOf)) : []
  return {
    name: t("title"),
    columns: [
      ...fields.map((name) => ({ header: fieldLabel(name, assembly, t), width: fieldOf(name).width })),
      ...kept.map(({ header }) => ({ header, width: 16 })),
    ],
    rows: rows.map((row) => [
      ...fields.map((name) => (fieldOf(name).kind === "number" ? Number(row[name]) || null : textOf(name, row[name]))),
      ...kept.map(({ cell }) => cell(keptOf(row))),
    ]),
  }
}
