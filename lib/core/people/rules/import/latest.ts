import { readLeftOut } from "@/lib/core/imports/rules/read-rows"
import { textOf } from "@/lib/kernel/sheets/sheet"
import type { PersonRow } from "./columns"
import { type Entry, entriesOf } from "./entry"
import { IDENTIFYING } from "./withdrawn"

/** The heading of the column in which a form notes when a row was sent. */
export const SENT_AT =
  /^(?:timestamp|(?:completion|submission|registration|order) (?:date|time)|submitted(?: at| on)?|date submitted|(?:提交|填写|报名)(?:答卷)?时间)$/i
const STAMP = /^(\d{1,4})\D(\d{1,2})\D(\d{1,4})(?:\D+(\d{1,2}):(\d\d)(?::(\d\d))?\S* ?([ap]m)?)?/i

function stampOf({ source, line }: PersonRow): string[] | null {
  const at = source.columns.findIndex(({ heading }) => SENT_AT.test(heading))
  return at < 0 ? null : (STAMP.exec(textOf(line.cells[at]).trim())?.slice(1) ?? null)
}

/** Compares the rows of a file by when they were sent, or else by their order. */
export function byTimeSent(rows: readonly PersonRow[]): (first: PersonRow, second: PersonRow) => number {
  const stamps = new Map(rows.map((row) => [row, stampOf(row)]))
  const all = [...stamps.values()].filter((stamp) => stamp !== null)
  const mayBeMonth = (at: number): boolean => all.every((stamp) => Number(stamp[at]) <= 12)
  const timeOf = (row: PersonRow): number => {
    const [a = "", b = "", c = "", hour = "0", minute = "0", second = "0", half] = stamps.get(row) ?? []
    // A date that can be read in both orders says nothing.
    const [year, month, day] =
      a.length === 4 ? [a, b, c] : mayBeMonth(0) === mayBeMonth(1) ? [] : mayBeMonth(0) ? [c, a, b] : [c, b, a]
    const hours = half ? (Number(hour) % 12) + (/p/i.test(half) ? 12 : 0) : Number(hour)
    return Date.UTC(Number(year), Number(month) - 1, Number(day), hours, Number(minute), Number(second))
  }
  return (first, second) =>
    timeOf(first) - timeOf(second) || first.line.place.sheet - second.line.place.sheet || first.number - second.number
}

const keyOf = ({ values: { name, email, phone } }: Entry): string =>
  email || phone ? `${name} ${email || phone}`.toLowerCase() : ""

/** Leaves out the entries of people whose latest row is among those that are `gone`. */
export function withoutCancelled(entries: readonly Entry[], gone: readonly PersonRow[]): Entry[] {
  if (gone.length === 0) return [...entries]
  const compare = byTimeSent([...entries.map(({ row }) => row), ...gone])
  const cancellations = new Map<string, PersonRow>()
  for (const row of gone.toSorted(compare))
    for (const entry of entriesOf([readLeftOut(row, IDENTIFYING)], { category: "DEPUTY" }))
      cancellations.set(keyOf(entry), row)
  const isLater = (entry: Entry): boolean => {
    const cancellation = keyOf(entry) === "" ? undefined : cancellations.get(keyOf(entry))
    return cancellation !== undefined && compare(cancellation, entry.row) > 0
  }
  // In a list of orders, somebody who holds two tickets and returns one still comes.
  const isReply = ({ source }: PersonRow): boolean =>
    source.columns.every(({ heading }) => !/order|订单/i.test(heading))
  const cancelled = entries.filter(
    (entry) => isReply(entry.row) && isLater(entry) && entry.row.values.name?.names.length === 1,
  )
  for (const entry of cancelled) {
    entry.row.note(null, "later_row_counts", "note", { row: cancellations.get(keyOf(entry))?.number ?? 0 })
    entry.row.settle("skipped")
  }
  return entries.filter((entry) => !cancelled.includes(entry))
}
