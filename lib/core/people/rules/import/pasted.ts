import { Doubts } from "@/lib/core/imports/rules/doubts"
import { readList } from "@/lib/core/imports/rules/read-list"
import type { Category } from "../../schema"
import { type Entry, entriesOf } from "./entry"
import { EVENT_PEOPLE, type PeopleList } from "./list"
import { readNameLines } from "./name-lines"
import { asRows } from "./reshape"

/** The people in the lines of a form's field, read as an import reads them, and the lines that are nobody. */
export function readPasted(lines: readonly string[], usual: Category): { entries: Entry[]; unread: string[] } {
  const read = readNameLines(lines)
  const context = { groups: [], hasGroups: true }
  const list: PeopleList = {
    ...EVENT_PEOPLE,
    most: Number.POSITIVE_INFINITY,
    reshape: () => asRows(read, "", context, Object.keys(EVENT_PEOPLE.columns)),
    isGone: () => false,
    leaving: undefined,
  }
  const rows = readList(list, { name: "", tables: [{ sheet: "", rows: [] }] }, context, new Doubts({}, new Map()))
  if (!rows.ok) throw new Error(`Pasted lines were refused: ${rows.refusal.code}`)
  return { entries: entriesOf(rows.value.records, { category: usual }), unread: read.remarks.map(({ text }) => text) }
}
