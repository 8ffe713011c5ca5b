import { Doubts } from "@/lib/core/imports/rules/doubts"
import { readList } from "@/lib/core/imports/rules/read-list"
import { isAlphabetic } from "@/lib/core/names/rules/latin-names"
import { phrases } from "@/lib/kernel/listed"
import { officeLocale } from "@/lib/kernel/office-profile"
import type { Table } from "@/lib/kernel/sheets/sheet"
import type { Category } from "../../schema"
import { needsFrom } from "../needs"
import type { PersonRow } from "./columns"
import { type Entry, entriesOf } from "./entry"
import { isNameLike } from "./line"
import { EVENT_PEOPLE, type PeopleList } from "./list"
import { type PersonRecord, readNameLines } from "./name-lines"
import { entriesWithPlaceholders } from "./placeholder-rows"
import { asPlaceTable, skippedRows, unreadCells } from "./placeholder-table"
import { asRows, hasEnglishHeadings } from "./reshape"
import { kindOfWord } from "./words"

/** A form has no remark. So a further unit or post joins the first, and an unknown word is the post of somebody who has a unit and none. */
function withPosts(person: PersonRecord): PersonRecord {
  const { remark, ...others } = person.cells
  const cells: Record<string, string> = { ...others }
  const rest: string[] = []
  for (const word of remark?.split("，") ?? []) {
    const kind = kindOfWord(word)
    const isNeed = Object.values(needsFrom(word)).some(Boolean)
    const mayBePost = (isNameLike({ kind }) || kind === "other") && /^\p{Script=Han}+$/u.test(word) && !isNeed
    if (kind === "unit") cells.unit = [cells.unit, word].filter(Boolean).join(isAlphabetic(word) ? ", " : "")
    else if (kind === "post" || (mayBePost && cells.unit && !cells.post))
      cells.post = phrases([cells.post, word], officeLocale())
    else rest.push(word)
  }
  return { ...person, cells: rest.length > 0 ? { ...cells, remark: phrases(rest, officeLocale()) } : cells }
}

/** What was written of somebody and has no field. A form has no preview of it, and so has to name it. */
export const unplacedWords = ({ values, kept, furtherPhones }: Entry): string[] =>
  [values.remark, ...kept.map(({ text }) => text), ...furtherPhones].filter(Boolean)

/** With the directory's `units`, a unit without a name gives placeholders. */
const readEntries = (rows: readonly PersonRow[], category: Category, units?: readonly string[]): Entry[] =>
  units ? entriesWithPlaceholders(rows, { category }, units) : entriesOf(rows, { category })

/** The people in the lines of a form's field, read as an import reads them, and the lines that are nobody. */
export function readPasted(
  lines: readonly string[],
  usual: Category,
  units?: readonly string[],
): { entries: Entry[]; unread: string[] } {
  const read = readNameLines(lines, { units, skipsOnlyTitles: units !== undefined })
  const context = { groups: [], hasGroups: true }
  const list: PeopleList = {
    ...EVENT_PEOPLE,
    most: Number.POSITIVE_INFINITY,
    reshape: () =>
      asRows({ ...read, people: read.people.map(withPosts) }, "", context, Object.keys(EVENT_PEOPLE.columns)),
    isGone: () => false,
    leaving: undefined,
  }
  const rows = readList(list, { name: "", tables: [{ sheet: "", rows: [] }] }, context, new Doubts({}, new Map()))
  if (!rows.ok) throw new Error(`Pasted lines were refused: ${rows.refusal.code}`)
  return { entries: readEntries(rows.value.records, usual, units), unread: read.remarks.map(({ text }) => text) }
}

/** The people of a table that was pasted with English headings or with units that have no name, and what its other columns say. Null for any other text. */
export function readPastedTable(
  table: Table,
  usual: Category,
  units?: readonly string[],
): { entries: Entry[]; unread: string[] } | null {
  const withPlaces = units && asPlaceTable(table)
  if (!withPlaces && !hasEnglishHeadings(table)) return null
  const rows = readList(
    EVENT_PEOPLE,
    { name: "", tables: [withPlaces ?? table] },
    { groups: [], hasGroups: true },
    new Doubts({}, new Map()),
  )
  if (!rows.ok || rows.value.records.length === 0) return null
  const entries = readEntries(rows.value.records, usual, units)
  const unread = entries.flatMap((entry) => [
    ...unreadCells(entry),
    entry.row.values.diet ?? "",
    entry.row.values.accessNeeds ?? "",
  ])
  if (withPlaces) unread.push(...skippedRows(table, entries))
  return { entries, unread: [...new Set(unread)].filter(Boolean) }
}
