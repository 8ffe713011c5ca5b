import { matchesKey } from "@/lib/core/names/rules/search"
import { CATEGORIES, type RosterPerson } from "../schema"
import { type FieldName, fieldOf, NEEDS_FIELDS } from "../schema/fields"
import type { RosterView } from "../schema/roster-view"

export const NEED_FILTERS = ["needs", "noPhone", "presidium", "rare"] as const
export type RosterFilter = Pick<RosterView, "search" | "category" | "groupId" | "need"> &
  Partial<Pick<RosterView, "only">>

/** The columns of the list in order. `needs` is one column for all needs, and the two after it are those that are edited in the cell. */
export const ROSTER_COLUMNS = [
  "listNumber",
  "name",
  "category",
  "groupName",
  "unit",
  "post",
  "duty",
  "presidiumDuty",
  "rank",
  "executiveGroup",
  "tableName",
  "attendsOnline",
  "phone",
  "email",
  "needs",
  "diet",
  "accessNeeds",
] as const satisfies readonly (FieldName | "needs")[]
export type RosterColumn = (typeof ROSTER_COLUMNS)[number]

const hasNeeds = (row: RosterPerson): boolean => NEEDS_FIELDS.some((field) => row[field] !== fieldOf(field).blank)

const hasValue = (row: RosterPerson, column: RosterColumn): boolean =>
  column === "needs"
    ? hasNeeds(row)
    : column === "category" || (row[column] !== undefined && row[column] !== fieldOf(column).blank)

/** The columns in which somebody has a value. The others are filled in through the person's form or an import. */
export const columnsInUse = (rows: readonly RosterPerson[]): RosterColumn[] =>
  ROSTER_COLUMNS.filter((column) => rows.some((row) => hasValue(row, column)))

/** Only readers who may see personal data have these. */
export const PERSONAL_COLUMNS: readonly string[] = [
  "phone",
  "email",
  "needs",
  "diet",
  "accessNeeds",
] satisfies RosterColumn[]

/** The columns that a table shows unless the user chooses others. Where needs are `typed`, their own columns stand for the summary. */
export function usualColumns(rows: readonly RosterPerson[], typed: boolean): RosterColumn[] {
  const hasOthers = rows.some(
    ({ companions, wheelchair, nearExit, accessNeeds }) => companions > 0 || ((wheelchair || nearExit) && !accessNeeds),
  )
  return columnsInUse(rows).filter((column) =>
    column === "needs" ? !typed || hasOthers : typed || (column !== "diet" && column !== "accessNeeds"),
  )
}

const NEEDS: Readonly<Record<string, (row: RosterPerson) => boolean>> = {
  needs: hasNeeds,
  noPhone: (row) => row.phone === "",
  presidium: (row) => row.presidiumDuty !== "",
  rare: (row) => row.missingGlyphs.length > 0,
}

/**
 * Searches by name or pinyin (from the start), by unit, post, group or kept columns (anywhere), and by the last digits of the phone. Of several words, each must be found.
 */
function found(row: RosterPerson, search: string): boolean {
  const text = search.trim()
  if (text === "" || matchesKey(row.searchKey, text)) return true
  if (row.keptColumns?.some((column) => column.text.includes(text))) return true
  const lower = text.toLowerCase()
  if (/[@.]/.test(text) && row.email.toLowerCase().includes(lower)) return true
  if (Object.values(row.cells ?? {}).some((cell) => cell.text.toLowerCase().includes(lower))) return true
  // A national number is typed with a trunk prefix, which the stored form lacks.
  if (row.phone.startsWith("+") && /^[+(]?\d[\d ()-]{2,}$/.test(text))
    return row.phone.includes(text.replace(/\(0\)|\D/g, "").replace(/^0+(?=\d{4})/, ""))
  if (/^\d{3,}$/.test(text)) return row.phone.endsWith(text) || row.phone.startsWith(text)
  if ([row.unit, row.post, row.groupName, row.duty].some((words) => words.toLowerCase().includes(text.toLowerCase())))
    return true
  const parts = text.split(/\s+/)
  return parts.length > 1 && parts.every((part) => found(row, part))
}

export function filterRoster<P extends RosterPerson>(rows: readonly P[], filter: RosterFilter): P[] {
  const need = Object.hasOwn(NEEDS, filter.need) ? NEEDS[filter.need] : undefined
  const [column = "", value = ""] = filter.only?.split(":") ?? []
  return rows.filter(
    (row) =>
      (column === "" || ((row.cells?.[column]?.filters ?? row.cells?.[column]?.values)?.includes(value) ?? false)) &&
      (filter.category === "" || row.category === filter.category) &&
      (filter.groupId === "" || row.groupId === (filter.groupId === "-" ? "" : filter.groupId)) &&
      (!need || need(row)) &&
      found(row, filter.search),
  )
}

const byText = (a: string, b: string): number => (a === b ? 0 : a === "" ? 1 : b === "" ? -1 : a < b ? -1 : 1)
const orderOf = (row: RosterPerson): number => CATEGORIES.indexOf(row.category) * 1e6 + row.listNumber

/** Ascending comparison by column: the name by strokes, blanks last. Other columns are compared as text. */
export const ROSTER_ORDER: Readonly<Record<string, (a: RosterPerson, b: RosterPerson) => number>> = {
  listNumber: (a, b) => orderOf(a) - orderOf(b),
  name: (a, b) => a.strokePlace - b.strokePlace || a.groupPosition - b.groupPosition,
  category: (a, b) => orderOf(a) - orderOf(b),
  groupName: (a, b) => a.groupPosition - b.groupPosition || orderOf(a) - orderOf(b),
  rank: (a, b) => (a.rank ?? 1e6) - (b.rank ?? 1e6),
  unit: (a, b) => byText(a.unit, b.unit),
  post: (a, b) => byText(a.post, b.post),
  duty: (a, b) => byText(a.duty, b.duty),
  phone: (a, b) => byText(a.phone, b.phone),
  email: (a, b) => byText(a.email, b.email),
  tableName: ({ tableName: a }, { tableName: b }) => (a && b ? NATURAL.compare(a, b) : byText(a, b)),
  attendsOnline: (a, b) => Number(!a.attendsOnline) - Number(!b.attendsOnline),
  diet: (a, b) => byText(a.diet, b.diet),
  accessNeeds: (a, b) => byText(a.accessNeeds, b.accessNeeds),
  presidiumDuty: (a, b) => byText(a.presidiumDuty, b.presidiumDuty) || (a.rank ?? 1e6) - (b.rank ?? 1e6),
  executiveGroup: (a, b) => byText(a.executiveGroup, b.executiveGroup) || (a.rank ?? 1e6) - (b.rank ?? 1e6),
}

const NATURAL = new Intl.Collator("en", { numeric: true })

/** Returns a sorted copy. The sort is stable; `desc` reverses the column. */
export function sortRoster<P extends RosterPerson>(rows: readonly P[], column: string, desc: boolean): P[] {
  const textOf = ({ cells }: RosterPerson): string => cells?.[column]?.text ?? ""
  const byCell = (a: RosterPerson, b: RosterPerson): number =>
    textOf(a) && textOf(b) ? NATURAL.compare(textOf(a), textOf(b)) : byText(textOf(a), textOf(b))
  const compare = (Object.hasOwn(ROSTER_ORDER, column) && ROSTER_ORDER[column]) || byCell
  if (column === "") return [...rows]
  return [...rows].sort((a, b) => (desc ? compare(b, a) : compare(a, b)))
}
