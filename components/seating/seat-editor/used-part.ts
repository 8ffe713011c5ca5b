import { px, py } from "@/components/seating/seat-map/scale"
import type { SeatLooks } from "@/components/seating/seat-map/seat-layer"
import type { ViewBounds } from "@/lib/core/venues/rules/pan-zoom"
import type { HallGeometry } from "@/lib/core/venues/schema"

/**
 * The part of the hall to show: the stage, the first section and all others with people, so that an empty gallery does
 * not make names smaller.
 */
export function usedPart(drawn: HallGeometry, looks: SeatLooks, width: number, height: number): ViewBounds {
  const used = new Set(["stage", "0"])
  for (const seat of drawn.seats) if (looks[seat.id]) used.add(seat.area)
  const [left, top, right, bottom] = [...bounds(drawn, used)]
  return {
    left: Math.max(0, px((left ?? 0) - 3) / width),
    right: Math.min(1, px((right ?? drawn.width) + 3) / width),
    top: Math.max(0, py((top ?? 0) - 2.2) / height),
    bottom: Math.min(1, py((bottom ?? drawn.height) + 2.2) / height),
  }
}

function bounds(drawn: HallGeometry, used: ReadonlySet<string>): number[] {
  const seats = drawn.seats.filter((seat) => used.has(seat.area))
  if (seats.length === 0) return []
  return seats.reduce(
    ([left, top, right, bottom], { x, y }) => [
      Math.min(left ?? x, x),
      Math.min(top ?? y, y),
      Math.max(right ?? x, x),
      Math.max(bottom ?? y, y),
    ],
    [] as number[],
  )
}
