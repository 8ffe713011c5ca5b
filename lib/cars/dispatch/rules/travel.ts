import type { Travel, Way } from "../schema"

const isUsable = ({ minutes, metres }: Way): boolean =>
  Number.isFinite(minutes) && minutes >= 0 && Number.isFinite(metres) && metres >= 0

/** Replaces each way by the quickest chain of ways (Floyd and Warshall). */
function chain(size: number, minutes: Float64Array, metres: Float64Array): void {
  // Most places have one way, to the office, and lie on no chain.
  const waysFrom = (place: number): number =>
    minutes.subarray(place * size, (place + 1) * size).filter((cell) => cell < Infinity).length - 1
  const crossings = Array.from({ length: size }, (_, place) => place).filter((place) => waysFrom(place) > 1)
  for (const via of crossings)
    for (let from = 0; from < size; from++) {
      const first = minutes[from * size + via] as number
      if (first === Infinity) continue
      for (let to = 0; to < size; to++) {
        const whole = first + (minutes[via * size + to] as number)
        if (whole >= (minutes[from * size + to] as number)) continue
        minutes[from * size + to] = whole
        metres[from * size + to] = (metres[from * size + via] as number) + (metres[via * size + to] as number)
      }
    }
}

/**
 * The table of all ways. A typed way holds as it was typed. A gap is filled with the quickest chain of typed ways, so an office
 * need only type the ways from its own door. `only` keeps the table to the places that a day needs.
 */
export function travelOf(ways: readonly Way[], only?: readonly string[]): Travel {
  const usable = ways.filter((way) => isUsable(way) && way.from !== way.to)
  const all = [...new Set([...(only ?? []), ...usable.flatMap(({ from, to }) => [from, to])])]
  const indexes = new Map(all.map((place, index) => [place, index]))
  const size = all.length
  const minutes = new Float64Array(size * size).fill(Infinity)
  const metres = new Float64Array(size * size).fill(Infinity)
  const put = (from: string, to: string, way: Pick<Way, "minutes" | "metres">): void => {
    const cell = (indexes.get(from) as number) * size + (indexes.get(to) as number)
    minutes[cell] = way.minutes
    metres[cell] = way.metres
  }
  const putTyped = (): void => {
    for (const way of usable) put(way.to, way.from, way)
    for (const way of usable) put(way.from, way.to, way)
  }
  for (const place of all) put(place, place, { minutes: 0, metres: 0 })
  putTyped()
  chain(size, minutes, metres)
  putTyped()
  const places = only ? all.slice(0, new Set(only).size) : all
  const rows = (cells: Float64Array): (number | null)[][] =>
    places.map((_, from) =>
      Array.from(cells.subarray(from * size, from * size + places.length), (cell) => (cell === Infinity ? null : cell)),
    )
  return { places, minutes: rows(minutes), metres: rows(metres) }
}
