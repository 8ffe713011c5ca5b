import { turnedAbout } from "@/lib/core/venues/rules/floor-plan/turn"
import { atRoundTable } from "@/lib/core/venues/rules/seat-name"
import type { HallGeometry, HallTable, Seat } from "@/lib/core/venues/schema"
import { uprightBox } from "./crop"

/** Width and height of a seat at a table, in seat units. */
export type TableSeat = { w: number; h: number }
type Moved = { seats: readonly Seat[]; size: TableSeat }

/** As drawn in the editor: so small that neighbours at any table never overlap. */
const SMALLEST: TableSeat = { w: 0.84, h: 0.54 }
const WIDEST = 2.4
const TALLEST = 0.9
const STEP = 0.12
/** Height to width of a box that a name in two lines fills. */
const SHAPE = 0.56
const GAP = 0.08
/** How far the ring of a round table is widened, so that its seats stand clear of each other. */
const RINGS = [1, 1.1, 1.2, 1.3, 1.45, 1.6]

/** Seats at desks all face the stage. Those around tables are turned. */
export const isAroundTable = ({ table, angle }: Seat): boolean => table !== undefined && Boolean(angle)

/**
 * The largest boxes for the names at the tables that overlap neither each other nor a table, with the seats moved
 * outwards to make room. Names at banquets are then several times as large as chairs are. Other seats stay.
 */
export function enlargeTableSeats(geometry: HallGeometry): Moved {
  const small = { seats: geometry.seats, size: SMALLEST }
  if (geometry.tables.length === 0) return small
  const grown = (size: TableSeat): Moved | null => {
    for (const ring of RINGS) {
      const seats = pushedOut(geometry, size, ring)
      if (!overlaps(seats, geometry.tables, size)) return { seats, size }
    }
    return null
  }
  let best = small
  for (let w = WIDEST; w > SMALLEST.w; w -= STEP) {
    const found = grown({ w, h: Math.max(SMALLEST.h, w * SHAPE) })
    if (!found) continue
    best = found
    break
  }
  for (let h = best.size.h + STEP / 2; h <= Math.max(TALLEST, best.size.w * SHAPE); h += STEP / 2)
    best = grown({ w: best.size.w, h }) ?? best
  return best
}

function pushedOut({ seats, tables }: HallGeometry, { w, h }: TableSeat, ring: number): Seat[] {
  const byId = new Map(tables.map((table) => [table.id, table]))
  return seats.map((seat) => {
    const table = byId.get(seat.table ?? "")
    if (!table) return seat
    const dx = seat.x - table.x
    const dy = seat.y - table.y
    const halfWidth = table.width / 2
    const halfHeight = table.height / 2
    if (table.shape === "round") {
      const reach = Math.hypot(dx, dy)
      const wide = Math.max(1, (halfWidth + w / 2 + GAP) / reach) * ring
      const high = Math.max(1, (halfHeight + h / 2 + GAP) / reach) * ring
      return { ...seat, x: table.x + dx * wide, y: table.y + dy * high }
    }
    if (table.angle) {
      // The box stays upright, so its depth across a turned table depends on the turn.
      const turn = (table.angle * Math.PI) / 180
      const depth = Math.abs(Math.sin(turn)) * w + Math.abs(Math.cos(turn)) * h
      const along = turnedAbout({ ...table, angle: -table.angle }, seat)
      const away = Math.sign(along.y - table.y) * Math.max(Math.abs(along.y - table.y), halfHeight + depth / 2)
      const { x, y } = turnedAbout(table, { x: along.x, y: table.y + away })
      return { ...seat, x, y }
    }
    if (Math.abs(dy) >= halfHeight)
      return { ...seat, y: table.y + Math.sign(dy) * Math.max(Math.abs(dy), halfHeight + h / 2) }
    return { ...seat, x: table.x + Math.sign(dx) * Math.max(Math.abs(dx), halfWidth + w / 2) }
  })
}

type Box = { x: number; y: number; w: number; h: number; apart?: number }

/** Whether any two boxes overlap, or two at numbered tables touch; those of seats in rows and of other tables count too. */
function overlaps(seats: readonly Seat[], tables: readonly HallTable[], size: TableSeat): boolean {
  const boxes: Box[] = [
    ...seats.map((seat) => ({
      x: seat.x,
      y: seat.y,
      ...(seat.table === undefined ? { w: 0.92, h: 0.86 } : size),
      apart: atRoundTable(seat) ? GAP : 0,
    })),
    // A round table is smaller than its square: boxes may stand in the corners.
    ...tables
      .filter(({ shape, angle = 0 }) => shape === "round" || angle % 90 === 0)
      .map((table) => {
        const { x, y, width, height, shape } = table.shape === "round" ? table : uprightBox(table)
        const part = shape === "round" ? 0.7 : 0.98
        return { x, y, w: width * part, h: height * part }
      }),
  ].sort((a, b) => a.y - b.y || a.x - b.x)
  const tallest = Math.max(...boxes.map((box) => box.h))
  return boxes.some((box, index) => {
    for (let next = index + 1; next < boxes.length; next++) {
      const other = boxes[next]
      if (!other || other.y - box.y >= (box.h + tallest) / 2 + GAP) return false
      const gap = Math.min(box.apart ?? 0, other.apart ?? 0) - 0.01
      const across = (box.w + other.w) / 2 + gap
      const down = (box.h + other.h) / 2 + gap
      if (Math.abs(other.x - box.x) < across && other.y - box.y < down) return true
    }
    return false
  })
}
