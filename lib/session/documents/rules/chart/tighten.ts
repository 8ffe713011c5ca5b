import type { HallGeometry } from "@/lib/core/venues/schema"
import { cropTo } from "./crop"
import { type FoldedRows, namesOf, rowsOf } from "./fold-rows"
import { isAroundTable, type TableSeat } from "./table-seats"

/** What is left of the floor and the desks between rows. */
const GAP_PART = 0.18
/** In seats: half the height of a seat, of a door or a section's name, and the line with the stage's name. */
const HALF_SEAT = 0.46
const HALF_MARK = 0.2
const STAGE_TITLE = 0.24
/** In seats: how far a row's number moves towards its row, and the margin that it then needs. */
const MARK_SHIFT = 0.35
const MARK_MARGIN = 0.15

const isInRows = ({ seats, tables }: HallGeometry): boolean =>
  !seats.some(isAroundTable) && tables.every(({ shape }) => shape !== "round")

/** Leaves out the rows behind the last person, with their desks. `used`: ids of the seats with people. */
export function withoutLastEmptyRows(
  geometry: HallGeometry,
  used: ReadonlySet<string>,
): { geometry: HallGeometry; folded: FoldedRows[] } {
  const rows = rowsOf(geometry.seats)
  const inUse = rows.filter(({ seats }) => seats.some(({ id }) => used.has(id)))
  if (!isInRows(geometry) || inUse.length === 0) return { geometry, folded: [] }
  const last = Math.max(...inUse.map(({ from }) => from))
  const empty = rows.filter(({ from }) => from > last)
  const gone = new Set(empty.flatMap(({ seats }) => seats))
  const seats = geometry.seats.filter((seat) => !gone.has(seat))
  const desks = new Set([...gone].map(({ table }) => table))
  return {
    geometry: {
      ...geometry,
      seats,
      tables: geometry.tables.filter(({ id }) => !desks.has(id)),
      rowMarks: geometry.rowMarks.filter(
        (mark) => !empty.some((row) => row.area === mark.area && row.label === mark.label),
      ),
      sectionMarks: geometry.sectionMarks.filter((mark) => seats.some(({ area }) => area === mark.area)),
    },
    folded: namesOf(empty, new Set(rows.map(({ area }) => area)).size > 1),
  }
}

/** As `cropTo`, with the numbers of the rows close to them, so that the width of the page goes to the seats. */
export function cropClosely(geometry: HallGeometry, areas: ReadonlySet<string>, atTable: TableSeat): HallGeometry {
  if (!isInRows(geometry)) return cropTo(geometry, areas, atTable)
  const rowMarks = geometry.rowMarks.map((mark) => ({ ...mark, x: mark.x + MARK_SHIFT }))
  return cropTo({ ...geometry, rowMarks }, areas, atTable, MARK_MARGIN)
}

/** Narrows the floor and the desks between straight rows, so that the height of the page goes to the seats. */
export function closeGaps(geometry: HallGeometry): HallGeometry {
  const { seats, stage, lectern, fixtures, doors, sectionMarks } = geometry
  if (!isInRows(geometry) || geometry.zones?.length || [...seats, ...fixtures].some(({ angle }) => angle))
    return geometry
  const around = (y: number, half: number): { from: number; to: number } => ({ from: y - half, to: y + half })
  const kept = [
    ...[...new Set(seats.map(({ y }) => y))].map((y) => around(y, HALF_SEAT)),
    ...[...doors, ...sectionMarks].map(({ y }) => around(y, HALF_MARK)),
    ...fixtures.map(({ y, height }) => around(y, height / 2)),
    ...(lectern ? [around(lectern.y, HALF_SEAT)] : []),
    ...(stage ? [{ from: stage.y, to: stage.y + STAGE_TITLE }] : []),
  ].sort((a, b) => a.from - b.from)
  const moved = (y: number): number => {
    let whole = 0
    let reached = 0
    for (const { from, to } of kept) {
      whole += Math.max(0, Math.min(to, y) - Math.max(from, reached))
      reached = Math.max(reached, to)
    }
    return whole + (y - whole) * GAP_PART
  }
  const move = <T extends { y: number }>(thing: T): T => ({ ...thing, y: moved(thing.y) })
  return {
    ...geometry,
    height: moved(geometry.height),
    seats: seats.map(move),
    stage: stage && { ...move(stage), height: moved(stage.y + stage.height) - moved(stage.y) },
    lectern: lectern && move(lectern),
    doors: doors.map(move),
    rowMarks: geometry.rowMarks.map(move),
    sectionMarks: sectionMarks.map(move),
    tables: geometry.tables.map((table) => {
      const top = moved(table.y - table.height / 2)
      const bottom = moved(table.y + table.height / 2)
      return { ...table, y: (top + bottom) / 2, height: bottom - top }
    }),
    fixtures: fixtures.map(move),
  }
}
