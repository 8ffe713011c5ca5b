import type { Cell } from "@/lib/kernel/sheets/sheet"
import { whenReader } from "@/lib/kernel/sheets/time-cells"
import { type DayInput, dayAfter, daysOf, openDays, type WrittenDay } from "@/lib/kernel/when/days"
import { cellText } from "./cells"

/** `assumed`: a day was written without its year. */
type DaysOfCell = { days: readonly string[]; assumed: boolean } | { problem: string }

/** Reads the days of a cell. A day without a year is the first such day from `from` on. */
export type DayReader = (cell: Cell | undefined, from: string) => DaysOfCell

const HALF_A_YEAR = 182
/** Outside these years a day is a typing error. */
const YEARS = { first: "1979", last: "2100" }

/** Several days stand in one cell where several units reply, or one replies twice. */
const piecesOf = (cell: Cell | undefined): Cell[] =>
  typeof cell === "string" ? cell.split(/[\n;；]/u).filter((piece) => piece.trim() !== "") : [cell ?? null]

/** `all`: every cell of days in the sheet. One that says 25/3/2026 tells how 3/5/2026 is meant. */
export function dayReader(all: readonly (Cell | undefined)[]): DayReader {
  const when = whenReader()
  const writtenIn = (cell: Cell | undefined): (readonly WrittenDay[])[] =>
    piecesOf(cell).map((piece) => when(typeof piece === "string" ? cellText(piece) : piece, "day")?.days ?? [])
  const orders = new Set<DayInput["first"]>()
  for (const { part } of all.flatMap(writtenIn).flat()) {
    const open = part.kind === "open" ? openDays(part) : null
    if (open && !open.month !== !open.date) orders.add(open.month ? "month" : "date")
  }
  const [first = null] = orders.size === 1 ? orders : []
  return (cell, from) => {
    // As a number, 3.10 has lost its zero and reads like 3.1.
    if (typeof cell === "number" && /^\d{1,2}\.[1-3]$/.test(String(cell))) return { problem: "day_ambiguous" }
    const pieces = writtenIn(cell)
    const days: string[] = []
    for (const written of pieces) {
      if (written.length === 0 || written.some(({ join }) => join === "to")) return { problem: "day_unreadable" }
      const read = daysOf(written, { near: dayAfter(from, HALF_A_YEAR), last: null, first })
      if ("problem" in read) return read
      days.push(...read.days)
    }
    if (days.some((day) => day < YEARS.first || day > YEARS.last)) return { problem: "day_unreadable" }
    return { days, assumed: pieces.some(([day]) => day?.part.kind === "short") }
  }
}
