import type { HallGeometry } from "@/lib/core/venues/schema"
import type { GridSeat } from "./grid"

export type Exits = HallGeometry["doors"]

/** A seat inside a row counts as this many seats farther away than one at the aisle. */
const INSIDE = 8

/** The distance of a seat from the nearest door of its section, in seats. Seats at an aisle count as nearer. */
function wayOut(place: GridSeat, doors: Exits): { way: number; door: string } {
  const { seat } = place
  let best = { way: doors.length === 0 ? 0 : Number.MAX_SAFE_INTEGER / 2, door: "" }
  for (const door of doors) {
    const way = Math.abs(door.x - seat.x) + Math.abs(door.y - seat.y)
    if (door.area === seat.area && way < best.way) best = { way, door: door.name }
  }
  return { way: best.way + (seat.aisle ? 0 : INSIDE), door: best.door }
}

type Exit = { readonly place: GridSeat; readonly door: string }

/**
 * Returns a function that finds the free place with the easiest way out; of equals the first, undefined when there is none.
 * Places may be taken from `free` between its calls. They are ranked once, so that many people cost no more than one.
 */
export function exitFinder(free: ReadonlySet<GridSeat>, doors: Exits): () => Exit | undefined {
  let ranked: Exit[] | undefined
  return () => {
    ranked ??= [...free].map((place) => ({ place, ...wayOut(place, doors) })).sort((a, b) => a.way - b.way)
    return ranked.find(({ place }) => free.has(place))
  }
}
