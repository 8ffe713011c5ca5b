import type { HallDescription, HallRow, HallSection, HallStage } from "../../schema"
import { isPlace } from "../layout/slots"
import { freeLabel, nextLabel, type RowGroup, rowGroups, rowsOf } from "../row-groups"
import { changePart, type MakeKey } from "./parts"

/** Inserts a copy of the neighbouring row before index `at` (or at the end), with the given label and a new key. */
export const insertRow = (
  description: HallDescription,
  area: string,
  at: number,
  label: string,
  makeKey: MakeKey,
): HallDescription =>
  changePart(description, area, (part) => {
    const like = part.rows[at] ?? part.rows[at - 1]
    const row: HallRow = { label, blocks: [...(like?.blocks ?? [10])], key: makeKey() }
    return { ...part, rows: [...part.rows.slice(0, at), row, ...part.rows.slice(at)] }
  })

/** Removes the row at index `at` with the marks of its seats. The last row of a section cannot be removed. */
export const removeRow = (description: HallDescription, area: string, at: number): HallDescription =>
  changePart(description, area, (part) =>
    part.rows.length <= (area === "stage" ? 0 : 1)
      ? part
      : keepRows(
          part,
          part.rows.filter((_, index) => index !== at),
        ),
  )

/** Consecutive equal rows as groups, as shown in the form. */
export const groupsOf = (part: HallSection | HallStage): RowGroup[] =>
  rowGroups(part.rows, part.rowNumbering !== undefined)

const range = (count: number, from = 0): number[] => Array.from({ length: count }, (_, index) => from + index)
const total = (blocks: readonly number[]): number => blocks.reduce((sum, count) => sum + count, 0)

/** Splits the last block of a row in two. No seat comes or goes, so all keep their ids. */
export function withAisle(blocks: readonly number[]): number[] {
  const last = blocks.at(-1) ?? 0
  return [...blocks.slice(0, -1), Math.ceil(last / 2), Math.floor(last / 2)]
}

/** Joins the last two blocks of a row. */
export const withoutAisle = (blocks: readonly number[]): number[] => [...blocks.slice(0, -2), total(blocks.slice(-2))]

/**
 * The row with other numbers of seats in its blocks. Seats come and go at the outer end of their block, so that all
 * others keep their ids, and the people on them their seats.
 */
function withBlocks(row: HallRow, blocks: number[]): HallRow {
  const { places: known, ...rest } = row
  if (blocks.length !== row.blocks.length || blocks.join() === row.blocks.join()) return { ...row, blocks }
  const old = known ?? range(total(row.blocks))
  let fresh = Math.max(-1, ...old) + 1
  let at = 0
  const places = blocks.flatMap((count, block) => {
    const before = old.slice(at, at + (row.blocks[block] ?? 0))
    at += before.length
    const more = range(Math.max(0, count - before.length), fresh)
    fresh += more.length
    const outerLeft = block < (blocks.length - 1) / 2
    return outerLeft
      ? [...more, ...before.slice(Math.max(0, before.length - count))]
      : [...before.slice(0, count), ...more]
  })
  const usual = places.every((place, index) => place === index)
  return usual ? { ...rest, blocks } : { ...rest, blocks, places }
}

/**
 * Changes the rows of one group. Rows that remain keep their key and added seats, new ones get a new key. A name, which no label
 * follows, is given to the first row alone.
 */
export function withGroup<P extends HallSection | HallStage>(
  part: P,
  group: number,
  typed: RowGroup | null,
  makeKey: MakeKey,
): P {
  const groups = groupsOf(part)
  const from = groups.slice(0, group).reduce((sum, run) => sum + run.count, 0)
  const old = part.rows.slice(from, from + (groups[group]?.count ?? 0))
  const isNamed = typed !== null && nextLabel(typed.first) === null
  const labels = part.rows.map(({ label }) => label)
  const fresh = (typed ? rowsOf([typed]) : []).map((counted, index): HallRow => {
    const before = old[index]
    const row = isNamed && index > 0 ? { ...counted, label: before?.label ?? freeLabel(labels) } : counted
    labels.push(row.label)
    if (!before) {
      const { offset, votes } = old[0] ?? {}
      const like = { ...(offset === undefined ? {} : { offset }), ...(votes === undefined ? {} : { votes }) }
      return { ...row, ...like, key: makeKey() }
    }
    return { ...withBlocks(before, row.blocks), label: before.named ? before.label : row.label }
  })
  const rows = [...part.rows.slice(0, from), ...fresh, ...part.rows.slice(from + old.length)]
  return withoutStrayMarks(keepRows(part, rows))
}

/** Drops the marks of seats that a smaller block no longer has. */
function withoutStrayMarks<P extends HallSection | HallStage>(part: P): P {
  if (!part.marks) return part
  const kept = Object.entries(part.marks).filter(([local]) => isPlace(part.rows, local))
  return { ...part, marks: Object.fromEntries(kept) }
}

/** Replaces the rows of a part and drops marks of seats in removed rows. */
export function keepRows<P extends HallSection | HallStage>(part: P, rows: HallRow[]): P {
  const kept = new Set(rows.map((row) => row.key))
  const gone = part.rows.flatMap((row) => (row.key !== undefined && !kept.has(row.key) ? [`${row.key}/`] : []))
  const next: P = { ...part, rows }
  if (gone.length > 0 && part.marks)
    next.marks = Object.fromEntries(
      Object.entries(part.marks).filter(([local]) => !gone.some((start) => local.startsWith(start))),
    )
  return next
}

/** A stage on which nobody sits. */
export const withoutSeats = ({ name, lectern, fixtures }: HallStage): HallStage => ({
  name,
  rows: [],
  ...(lectern && { lectern }),
  ...(fixtures && { fixtures }),
})
