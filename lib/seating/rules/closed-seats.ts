import type { HallGeometry } from "@/lib/core/venues/schema"

/** The hall for one meeting, with its closed seats out of use. */
export function withClosed(geometry: HallGeometry, closed: readonly string[]): HallGeometry {
  if (closed.length === 0) return geometry
  const ids = new Set(closed)
  return { ...geometry, seats: geometry.seats.map((seat) => (ids.has(seat.id) ? { ...seat, blocked: true } : seat)) }
}
