import type { HallGeometry, Seat } from "@/lib/core/venues/schema"
import { groupedBy } from "@/lib/kernel/grouped"
import { uprightBox } from "./crop"

/** Rows left out of a chart: "" for the name when the hall has one section. */
export type FoldedRows = { section: string; first: string; last: string; rows: number }

/** Fewer empty rows stay: they show how the hall really is. */
const FEWEST = 3
/** What is left of a gap, in seats; each door in it keeps a line of its own. */
const GAP = 0.6
const DOOR = 1.1

type Band = { from: number; to: number }

/**
 * Leaves out three or more empty rows that follow each other, so that the seats in use are drawn larger. Whatever
 * stands behind moves forward. Rows beside people, tables or fixtures stay. `used`: ids of the seats with people.
 */
export function foldEmptyRows(
  geometry: HallGeometry,
  used: ReadonlySet<string>,
): { geometry: HallGeometry; folded: FoldedRows[] } {
  const rows = rowsOf(geometry.seats)
  const empty = rows.filter((row) => row.seats.every((seat) => seat.table === undefined && !used.has(seat.id)))
  if (empty.length < FEWEST || empty.length === rows.length) return { geometry, folded: [] }
  const bands = freeBands(geometry, rows, empty)
    .map((band) => ({ band, rows: empty.filter((row) => row.from >= band.from && row.to <= band.to) }))
    .filter((band) => band.rows.length >= FEWEST)
  if (bands.length === 0) return { geometry, folded: [] }
  const gone = new Set(bands.flatMap((band) => band.rows.flatMap((row) => row.seats.map((seat) => seat.id))))
  const cuts = bands.map(({ band }) => {
    const doors = geometry.doors.filter((door) => door.y >= band.from && door.y <= band.to)
    const most = Math.max(...["left", "right"].map((side) => doors.filter((door) => door.side === side).length))
    return { ...band, kept: Math.min(band.to - band.from, GAP + most * DOOR) }
  })
  /** The new place of what stood at `y`: inside a gap in proportion, behind it moved forward. */
  const moved = (y: number): number =>
    cuts.reduce((at, { from, to, kept }) => {
      if (y <= from) return at
      const share = y >= to ? 1 : (y - from) / (to - from)
      return at - share * (to - from - kept)
    }, y)
  const move = <T extends { y: number }>(thing: T): T => ({ ...thing, y: moved(thing.y) })
  const inGap = ({ y }: { y: number }): boolean => cuts.some(({ from, to }) => y > from && y < to)
  const left = new Set(geometry.seats.filter((seat) => !gone.has(seat.id)).map((seat) => seat.area))
  return {
    geometry: {
      ...geometry,
      height: moved(geometry.height),
      seats: geometry.seats.filter((seat) => !gone.has(seat.id)).map(move),
      stage: geometry.stage && move(geometry.stage),
      lectern: geometry.lectern && move(geometry.lectern),
      doors: geometry.doors.map(move),
      rowMarks: geometry.rowMarks.filter((mark) => !inGap(mark)).map(move),
      sectionMarks: geometry.sectionMarks.filter((mark) => left.has(mark.area)).map(move),
      tables: geometry.tables.map(move),
      fixtures: geometry.fixtures.map(move),
      ...(geometry.zones && { zones: geometry.zones.map(move) }),
    },
    folded: bands.flatMap((band) => namesOf(band.rows, new Set(rows.map((row) => row.area)).size > 1)),
  }
}

type Row = Band & { area: string; label: string; section: string; seats: Seat[] }

/** The rows of the hall, not of the stage, from front to back, each with the space it takes. */
export function rowsOf(seats: readonly Seat[]): Row[] {
  const rows = new Map<string, Row>()
  for (const seat of seats) {
    if (seat.area === "stage") continue
    const key = `${seat.area} ${seat.rowIndex}`
    const known = rows.get(key)
    if (known) {
      known.seats.push(seat)
      known.from = Math.min(known.from, seat.y - 0.5)
      known.to = Math.max(known.to, seat.y + 0.5)
    } else {
      const { area, rowLabel: label, sectionName: section, y } = seat
      rows.set(key, { area, label, section, from: y - 0.5, to: y + 0.5, seats: [seat] })
    }
  }
  return [...rows.values()].sort((a, b) => a.from - b.from)
}

/** The bands across the whole hall in which there is nothing but empty rows, doors and marks. */
function freeBands(geometry: HallGeometry, rows: readonly Row[], empty: readonly Row[]): Band[] {
  const tall = ({ y, height }: { y: number; height: number }): Band => ({ from: y - height / 2, to: y + height / 2 })
  const { stage, lectern } = geometry
  const taken = [
    ...rows.filter((row) => !empty.includes(row)),
    ...[...geometry.tables, ...geometry.fixtures, ...(geometry.zones ?? [])].map(uprightBox).map(tall),
    ...(stage ? [{ from: stage.y, to: stage.y + stage.height }] : []),
    ...(lectern ? [tall({ ...lectern, height: 1 })] : []),
  ].sort((a, b) => a.from - b.from)
  const bands: Band[] = []
  let at = empty[0]?.from ?? 0
  for (const { from, to } of [...taken, { from: geometry.height, to: geometry.height }]) {
    if (from > at) bands.push({ from: at, to: from })
    at = Math.max(at, to)
  }
  return bands
}

/** Rows of one section that follow each other are named by the first and the last. */
export function namesOf(rows: readonly Row[], several: boolean): FoldedRows[] {
  const sections = groupedBy(rows, ({ area }) => area)
  return [...sections.values()].map((own) => ({
    section: several ? (own[0]?.section ?? "") : "",
    first: own[0]?.label ?? "",
    last: own.at(-1)?.label ?? "",
    rows: own.length,
  }))
}
