import type { HallDescription, HallRow, HallSection, HallStage } from "../../schema"
import type { ExtraSeat, SeatMark } from "../../schema/hall-parts"
import { changePart, type MakeKey, seatPlace } from "./parts"

/** Groups seat ids by part, without the prefix of the section. */
function byArea(description: HallDescription, ids: Iterable<string>): Map<string, Set<string>> {
  const found = new Map<string, Set<string>>()
  for (const id of ids) {
    const place = seatPlace(description, id)
    if (!place) continue
    const there = found.get(place.area) ?? new Set()
    found.set(place.area, there.add(place.local))
  }
  return found
}

type Marks = Record<string, SeatMark>

/** Changes the marks of a part. Empty marks are dropped. */
function withMarks<P extends HallSection | HallStage>(part: P, change: (marks: Marks) => void): P {
  const marks: Marks = { ...part.marks }
  change(marks)
  for (const [local, mark] of Object.entries(marks)) {
    const given = Object.entries(mark).filter(([, value]) => value !== undefined)
    if (given.length === 0) delete marks[local]
    else marks[local] = Object.fromEntries(given)
  }
  const { marks: _before, ...rest } = part
  return (Object.keys(marks).length === 0 ? rest : { ...rest, marks }) as P
}

/** Marks seats; `undefined` removes a mark. Unknown ids are ignored. */
export function markSeats(
  description: HallDescription,
  ids: Iterable<string>,
  change: { [K in keyof SeatMark]?: SeatMark[K] | undefined },
): HallDescription {
  let next = description
  for (const [area, locals] of byArea(description, ids))
    next = changePart(next, area, (part) =>
      withMarks(part, (marks) => {
        for (const local of locals) marks[local] = { ...marks[local], ...change } as SeatMark
      }),
    )
  return next
}

/**
 * Removes seats from the hall. Places within a row are kept as gaps, so that the other seats keep their ids. Added
 * seats are deleted.
 */
export function removeSeats(description: HallDescription, ids: Iterable<string>): HallDescription {
  let next = description
  for (const [area, locals] of byArea(description, ids))
    next = changePart(next, area, (part) => {
      const added = (row: HallRow, seat: ExtraSeat): boolean => locals.has(`${row.key}/+${seat.key}`)
      const rows = part.rows.map((row) =>
        row.extra?.some((seat) => added(row, seat))
          ? { ...row, extra: row.extra.filter((seat) => !added(row, seat)) }
          : row,
      )
      return withMarks({ ...part, rows }, (marks) => {
        for (const local of locals) {
          if (local.includes("/+")) delete marks[local]
          else marks[local] = { removed: true }
        }
      })
    })
  return next
}

/** Restores all removed places of a row. `row`: its index in the part. */
export const restoreRow = (description: HallDescription, area: string, row: number): HallDescription =>
  changePart(description, area, (part) => {
    const own = `${part.rows[row]?.key ?? row}/`
    return withMarks(part, (marks) => {
      for (const [local, mark] of Object.entries(marks)) if (mark.removed && local.startsWith(own)) delete marks[local]
    })
  })

/** Adds a seat at one end of the row that contains this seat. */
export function addAtEnd(
  description: HallDescription,
  seatId: string,
  end: "left" | "right",
  makeKey: MakeKey,
): HallDescription {
  const place = seatPlace(description, seatId)
  return place ? addExtra(description, place.area, place.row, { key: makeKey(), end }) : description
}

/** Adds a seat to a row. Free seats have x and y from the part's origin (Origins). */
export const addExtra = (description: HallDescription, area: string, row: number, seat: ExtraSeat): HallDescription =>
  changePart(description, area, (part) => ({
    ...part,
    rows: part.rows.map((other, index) =>
      index === row ? { ...other, extra: [...(other.extra ?? []), seat] } : other,
    ),
  }))
