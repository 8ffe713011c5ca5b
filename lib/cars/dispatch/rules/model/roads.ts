import type { Travel } from "../../schema"

/** The table of ways as flat arrays. The last place stands for all that are unknown: no way leads to it. */
export type Roads = {
  readonly size: number
  readonly minutes: Float64Array
  readonly metres: Float64Array
  readonly indexOf: (place: string | null) => number
}

function flat(rows: Travel["minutes"], size: number): Float64Array {
  const cells = new Float64Array(size * size).fill(Infinity)
  for (let from = 0; from < size - 1; from++) {
    const row = rows[from] ?? []
    for (let to = 0; to < size - 1; to++) {
      const cell = row[to] ?? (from === to ? 0 : Infinity)
      if (cell >= 0) cells[from * size + to] = cell
    }
  }
  return cells
}

export function roadsOf(travel: Travel): Roads {
  const size = travel.places.length + 1
  const indexes = new Map<string | null, number>(travel.places.map((place, index) => [place, index]))
  const minutes = flat(travel.minutes, size)
  const metres = travel.metres === travel.minutes ? minutes : flat(travel.metres, size)
  if (metres !== minutes)
    for (let cell = 0; cell < metres.length; cell++) if (metres[cell] === Infinity) minutes[cell] = Infinity
  return { size, minutes, metres, indexOf: (place) => indexes.get(place) ?? size - 1 }
}

export const minutesBetween = (roads: Roads, from: string, to: string): number =>
  roads.minutes[roads.indexOf(from) * roads.size + roads.indexOf(to)] as number

export const metresBetween = (roads: Roads, from: string, to: string): number =>
  roads.metres[roads.indexOf(from) * roads.size + roads.indexOf(to)] as number
