import { leadsTo } from "@/lib/core/venues/rules/seat-name"
import type { DoorSide, HallGeometry, HallTable, Seat } from "@/lib/core/venues/schema"

/** A table with its seats clockwise as seen from the hall, and the index of the host's seat. */
export type TableRing = { table: HallTable; seats: readonly Seat[]; host: number }

/**
 * The tables of a hall, main ones first. The host faces the door: the seat farthest from the wall with
 * the nearest door, or without a door the seat farthest from the viewer.
 */
export function tableRings(geometry: HallGeometry): TableRing[] {
  const of = new Map<string, Seat[]>()
  for (const seat of geometry.seats) if (seat.table) of.set(seat.table, [...(of.get(seat.table) ?? []), seat])
  const rings = geometry.tables.map((table): TableRing => {
    const turn = (seat: Seat): number => {
      const angle = Math.atan2(seat.x - table.x, table.y - seat.y)
      return angle < -1e-9 ? angle + 2 * Math.PI : angle
    }
    const seats = [...(of.get(table.id) ?? [])].sort((a, b) => turn(a) - turn(b) || a.seatIndex - b.seatIndex)
    return { table, seats, host: hostPlace(geometry, table, seats) }
  })
  return [...rings.filter(({ table }) => table.main), ...rings.filter(({ table }) => !table.main)]
}

/** The direction from a wall into the hall, as seen from the hall. */
const INWARDS: Record<DoorSide, readonly [number, number]> = {
  back: [0, -1],
  front: [0, 1],
  left: [1, 0],
  right: [-1, 0],
}

function hostPlace({ doors }: HallGeometry, table: HallTable, seats: readonly Seat[]): number {
  const away = (at: { x: number; y: number }): number => Math.hypot(at.x - table.x, at.y - table.y)
  const [nearest] = doors.filter((door) => leadsTo(door, table.area)).sort((a, b) => away(a) - away(b))
  const [dx, dy] = INWARDS[nearest?.side ?? "back"]
  let best = 0
  let most = Number.NEGATIVE_INFINITY
  seats.forEach((seat, place) => {
    const along = (seat.x - table.x) * dx + (seat.y - table.y) * dy
    if (seat.blocked || along <= most + 1e-9) return
    best = place
    most = along
  })
  return best
}
