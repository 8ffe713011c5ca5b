import { seatRuns } from "@/lib/core/venues/rules/seat-runs"
import type { Seat } from "@/lib/core/venues/schema"
import { type HallIndex, seatsBeside } from "../constraints/hall-index"
import type { Line } from "./line-up"

/** Free seats by their number in the hall, each next to the one before. `place`: the id of the table, or a key of the row. */
export type FreeRun = { readonly seats: readonly number[]; readonly isRing: boolean; readonly place: string }

/** The table of a seat. Seats in rows count as one table up to the next aisle. */
export const placeOfSeat = ({ table, area, rowIndex, block }: Seat): string => table ?? `${area} ${rowIndex} ${block}`

/** The hall's free seats below the stage, cut at every seat that is not free. */
export function freeRuns({ geometry, at }: HallIndex, isFree: (seat: number) => boolean): FreeRun[] {
  return seatRuns(geometry).flatMap(({ seats, isRing }): FreeRun[] => {
    const [first] = seats
    if (!first || first.area === "stage") return []
    const place = placeOfSeat(first)
    const numbers = seats.map(({ id }) => at.get(id) as number)
    const cut = numbers.findIndex((seat) => !isFree(seat))
    if (cut < 0) return [{ seats: numbers, isRing, place }]
    const pieces: number[][] = [[]]
    for (const seat of isRing ? [...numbers.slice(cut), ...numbers.slice(0, cut)] : numbers) {
      if (isFree(seat)) pieces.at(-1)?.push(seat)
      else pieces.push([])
    }
    return pieces.filter(({ length }) => length > 0).map((piece) => ({ seats: piece, isRing: false, place }))
  })
}

/** The ways to seat the rest of a line beside those of it who stay, each as person → seat. */
function waysBeside(
  index: HallIndex,
  line: Line,
  seatOf: ReadonlyMap<string, number>,
  isFree: (seat: number) => boolean,
): Map<string, number>[] {
  const beside = seatsBeside(index)
  const waiting = line.ids.filter((id) => !seatOf.has(id))
  const ownerOf = new Map(line.ids.filter((id) => seatOf.has(id)).map((id) => [seatOf.get(id) as number, id]))
  const ways = new Map<string, Map<string, number>>()
  const visited = new Set<string>()
  const grow = (window: readonly number[], free: readonly number[]): void => {
    const key = `${window[0]} ${window.at(-1)} ${window.length}`
    if (visited.has(key) || free.length > waiting.length) return
    visited.add(key)
    if (free.length === waiting.length) {
      const open = window.filter(isFree)
      for (const ids of [waiting, waiting.toReversed()]) {
        const way = new Map(ids.map((id, place) => [id, open[place] as number]))
        ways.set([...way].sort().join(), way)
      }
    }
    const usable = (end: number | undefined): number[] =>
      (beside[end ?? -1] ?? []).filter((seat) => !window.includes(seat) && (isFree(seat) || ownerOf.has(seat)))
    for (const seat of usable(window[0])) grow([seat, ...window], isFree(seat) ? [...free, seat] : free)
    for (const seat of usable(window.at(-1))) grow([...window, seat], isFree(seat) ? [...free, seat] : free)
  }
  for (const seat of ownerOf.keys()) grow([seat], [])
  return [...ways.values()]
}

/**
 * Seats the rest of each line beside its members who stay. Lines with the fewest ways choose first, and take the way of the lowest `cost`.
 * Returns person → seat, without the lines that have no way.
 */
export function seatBesideOwn(
  index: HallIndex,
  lines: readonly Line[],
  seatOf: ReadonlyMap<string, number>,
  isFree: (seat: number) => boolean,
  cost: (line: Line, way: ReadonlyMap<string, number>) => number,
): Map<string, number> {
  const given = new Map<string, number>()
  let open = lines.map((line) =>
    waysBeside(index, line, seatOf, isFree)
      .map((way) => ({ way, cost: cost(line, way) }))
      .filter((priced) => Number.isFinite(priced.cost))
      .sort((a, b) => a.cost - b.cost)
      .map(({ way }) => way),
  )
  for (;;) {
    const [[way] = [], ...others] = open.filter(({ length }) => length > 0).sort((a, b) => a.length - b.length)
    if (!way) return given
    const taken = new Set(way.values())
    for (const [id, seat] of way) given.set(id, seat)
    open = others.map((ways) => ways.filter((other) => ![...other.values()].some((seat) => taken.has(seat))))
  }
}
