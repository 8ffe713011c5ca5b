import type { Translator } from "next-intl"
import type { RosterPerson } from "../schema"
import { type FieldName, fieldOf, LISTED_FIELDS } from "../schema/fields"
import { fieldText } from "./field-text"

/** The list as a spreadsheet that can be imported again. `personal`: include personal data. */
export function rosterSheet(rows: readonly RosterPerson[], personal: boolean, t: Translator<"people">) {
  const fields = LISTED_FIELDS.filter((name) => personal || fieldOf(name).open)
  // A few choices repeat in thousands of rows.
  const known = new Map<string, string>()
  const textOf = (name: FieldName, value: RosterPerson[FieldName]): string => {
    if (!fieldOf(name).coded) return fieldText(name, value, t)
    const key = `${name} ${value}`
    const text = known.get(key) ?? fieldText(name, value, t)
    known.set(key, text)
    return text
  }
  return {
    name: t("title"),
    columns: fields.map((name) => ({ header: t(`fields.${name}`), width: fieldOf(name).width })),
    rows: rows.map((row) =>
      fields.map((name) => (fieldOf(name).kind === "number" ? Number(row[name]) || null : textOf(name, row[name]))),
    ),
  }
}
