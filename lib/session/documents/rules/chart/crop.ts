import { boxAround, cornersOf, type Rectangle } from "@/lib/core/venues/rules/floor-plan/turn"
import type { HallGeometry, Seat } from "@/lib/core/venues/schema"

/** Margins around the seats: at a side with doors, with the numbers of the rows, with nothing; above and below. */
const DOORS = 1.6
const ROW_MARKS = 0.7
const BARE = 0.3
const EDGE = 0.5

/** The upright box that a turned shape takes. */
export function uprightBox<Shape extends Rectangle>(shape: Shape): Shape {
  if (!shape.angle) return shape
  const { left, right, top, bottom } = boxAround(cornersOf(shape))
  return { ...shape, width: right - left, height: bottom - top }
}

/**
 * Crops a drawing to the seats of these areas ("stage" or a section as in Seat.area) and everything around them, with the
 * margins that doors and row numbers need. Ids and labels stay the same. The areas must contain seats. `atTable`: the
 * size of a seat at a table. `markMargin`: the margin of a drawing with row numbers.
 */
export function cropTo(
  geometry: HallGeometry,
  areas: ReadonlySet<string>,
  atTable: { w: number; h: number } = { w: 1, h: 1 },
  markMargin = ROW_MARKS,
): HallGeometry {
  const of = <T extends { area: string }>(things: readonly T[]): T[] => things.filter(({ area }) => areas.has(area))
  const stage = areas.has("stage") ? geometry.stage : null
  const seats = of(geometry.seats)
  const tables = of(geometry.tables)
  const fixtures = of(geometry.fixtures)
  // Zones and the doors of a floor plan belong to no section, and are left out of a chart of only one.
  const isWhole = areas.size > 1
  const zones = isWhole ? geometry.zones : undefined
  const doors = geometry.doors.filter(({ area }) => areas.has(area) || (isWhole && area === ""))
  const marks = of(geometry.sectionMarks)
  const rowMarks = of(geometry.rowMarks)
  const lectern = stage && geometry.lectern
  const boxes = [
    ...seats.map(({ x, y, table }) =>
      table === undefined ? { x, y, width: 1, height: 1 } : { x, y, width: atTable.w, height: atTable.h },
    ),
    ...[...tables, ...fixtures, ...(zones ?? [])].map(uprightBox),
    ...(stage ? [{ ...stage, x: stage.x + stage.width / 2, y: stage.y + stage.height / 2 }] : []),
    ...(lectern ? [{ ...lectern, width: 2, height: 1 }] : []),
    ...doors.map(({ x, y }) => ({ x, y, width: 0, height: 1 })),
    ...rowMarks.map(({ x, y }) => ({ x, y, width: 0, height: 0 })),
    ...marks.map(({ x, y }) => ({ x, y, width: 1, height: 0.6 })),
  ]
  const edge = (from: "x" | "y", size: "width" | "height", side: 1 | -1): number =>
    boxes.reduce((far, box) => Math.max(far, side * box[from] + box[size] / 2), Number.NEGATIVE_INFINITY)
  const margin = doors.some(({ side }) => side === "left" || side === "right")
    ? DOORS
    : rowMarks.length > 0
      ? markMargin
      : BARE
  const left = -edge("x", "width", -1) - margin
  const top = -edge("y", "height", -1) - EDGE
  const move = <T extends { x: number; y: number }>(thing: T): T => ({ ...thing, x: thing.x - left, y: thing.y - top })
  return {
    axis: geometry.axis - left,
    width: edge("x", "width", 1) + margin - left,
    height: edge("y", "height", 1) + EDGE - top,
    seats: seats.map(move),
    stage: stage && move(stage),
    lectern: lectern && move(lectern),
    doors: doors.map(move),
    rowMarks: rowMarks.map(move),
    sectionMarks: marks.map(move),
    tables: tables.map(move),
    fixtures: fixtures.map(move),
    ...(zones && { zones: zones.map(move) }),
  }
}

/**
 * The areas a chart shows: the requested one, or the stage and all sections up to the last one in use (an empty balcony
 * would make everything else smaller). Null when the requested area has no seats.
 */
export function areasToDraw(
  seats: readonly Seat[],
  used: ReadonlySet<string>,
  section: string,
): { drawn: Set<string>; left: string[] } | null {
  const names = new Map(seats.map((seat) => [seat.area, seat.sectionName]))
  if (section !== "") return names.has(section) ? { drawn: new Set([section]), left: [] } : null
  const last = seats.reduce(
    (far, seat) => (used.has(seat.id) && seat.area !== "stage" ? Math.max(far, Number(seat.area)) : far),
    0,
  )
  const isDrawn = (area: string): boolean => area === "stage" || Number(area) <= last
  return {
    drawn: new Set(["stage", ...[...names.keys()].filter(isDrawn)]),
    left: [...names].filter(([area]) => !isDrawn(area)).map(([, name]) => name),
  }
}

/** Leaves out round tables at which nobody sits, unless all are empty. */
export function withoutEmptyTables(geometry: HallGeometry, used: ReadonlySet<string>): HallGeometry {
  const inUse = new Set(geometry.seats.filter(({ id }) => used.has(id)).map(({ table }) => table))
  const empty = new Set(
    geometry.tables.filter(({ id, shape }) => shape === "round" && !inUse.has(id)).map(({ id }) => id),
  )
  if (empty.size === geometry.tables.length) return geometry
  return {
    ...geometry,
    tables: geometry.tables.filter(({ id }) => !empty.has(id)),
    seats: geometry.seats.filter(({ table }) => !empty.has(table ?? "")),
  }
}
