import { joinKept } from "@/lib/core/imports/rules/kept"
import { settleJoined } from "@/lib/core/imports/rules/row"
import { KEPT_LIMITS } from "@/lib/core/imports/schema/kept"
import { FIELD_NAMES, FIELDS, type FieldName } from "../../schema/fields"
import { shownValue } from "./changes"
import type { Entry } from "./entry"
import { joinNeeds } from "./written-needs"

const JOINED = ["diet", "accessNeeds", "remark"] as const
const SINGLE = FIELD_NAMES.filter((field) => field !== "listNumber" && !JOINED.some((joined) => joined === field))

/** Adds a person's second row to their first. Where the two contradict each other, the first counts and the second gets a warning. */
export function joinDouble(first: Entry, second: Entry): void {
  const { row, values, kept, namesDiet } = second
  const texts = JOINED.map((field) => ({ field, text: joinNeeds(first.values[field], values[field]) }))
  for (const { field, text } of texts)
    if (text.length > FIELDS[field].limit) row.note(field, "too_long", "error", { limit: FIELDS[field].limit })
  const columns = joinKept(first.row.kept, [...first.kept, ...row.kept, ...kept])
  for (const { heading, text } of columns)
    if (text.length > KEPT_LIMITS.text) row.note(null, "kept_too_long", "error", { heading, limit: KEPT_LIMITS.text })
  if (columns.length > KEPT_LIMITS.columns) row.note(null, "kept_too_many", "error", { limit: KEPT_LIMITS.columns })
  if (row.isStopped) return

  function take(field: FieldName, value: string | number | boolean): void {
    Object.assign(first.values, { [field]: value })
    first.given.add(field)
    if (first.row.values.name?.names.length === 1) first.row.show(field, [shownValue(field, String(value))])
  }
  settleJoined(row, first.row.number)
  for (const { field, text } of texts) if (text !== first.values[field]) take(field, text)
  for (const field of SINGLE) {
    const value = values[field]
    if (!value || String(value).toLowerCase() === String(first.values[field]).toLowerCase()) continue
    const isOfOtherCategory = field === "groupName" && values.category !== first.values.category
    if (first.values[field] || isOfOtherCategory)
      row.note(field, "double_differs", "warning", { row: first.row.number })
    else take(field, value)
  }
  first.doubles = [...(first.doubles ?? []), second]
  first.kept.push(...row.kept, ...kept)
  first.namesDiet ||= namesDiet || Boolean(row.values.diet)
}
