import { drawn, nextState } from "@/lib/kernel/random"

type FileStop = { place: number; from: number; to: number; service: number }
/** A problem of `huiwu dispatch`, with nothing left out. */
export type Instance = {
  points?: [number, number][]
  travel?: (number | null)[][]
  vehicles: { id: string; capacity: number; place: number; from: number; to: number; maxMinutes: number }[]
  requests: { id: string; load: number; maxRide: number; pickUp: FileStop; dropOff: FileStop }[]
}

/** Seeded numbers: `between` gives whole ones, both ends included. */
export function diceOf(seed: number) {
  let state = Math.imul(seed, 7919)
  const chance = (): number => {
    state = nextState(state)
    return drawn(state)
  }
  return { chance, between: (least: number, most: number): number => least + Math.floor(chance() * (most - least + 1)) }
}

/** Reads an instance of Cordeau and Laporte: a line of sizes, then the depot, the pick-ups and the drop-offs. */
export function instanceOf(text: string): Instance {
  const [[cars, nodes, maxMinutes, capacity, maxRide], ...rows] = text
    .trim()
    .split("\n")
    .map((line) => line.trim().split(/\s+/).map(Number))
  const stop = (place: number): FileStop => ({
    place,
    service: rows[place][3],
    from: rows[place][5],
    to: rows[place][6],
  })
  const { from, to } = stop(0)
  return {
    points: rows.slice(0, nodes + 1).map(([, x, y]) => [x, y]),
    vehicles: Array.from({ length: cars }, (_, car) => ({
      id: `v${car + 1}`,
      capacity,
      place: 0,
      from,
      to,
      maxMinutes,
    })),
    requests: Array.from({ length: nodes / 2 }, (_, at) => ({
      id: String(at + 1),
      load: rows[at + 1][4],
      maxRide,
      pickUp: stop(at + 1),
      dropOff: stop(at + 1 + nodes / 2),
    })),
  }
}

/**
 * An instance of the kind of Cordeau's set a: places in a square of 20 minutes, three seats, rides of at most 30 minutes, and for
 * each request a window of 15 minutes at one end.
 */
export function generatedInstance(cars: number, count: number, seed: number, minutes = 720): Instance {
  const { chance, between } = diceOf(seed)
  const coordinate = (): number => Math.round((chance() * 20 - 10) * 1000) / 1000
  const points = Array.from({ length: 2 * count }, (): [number, number] => [coordinate(), coordinate()])
  const requests = Array.from({ length: count }, (_, at) => {
    const isOutward = at < count / 2
    const from = isOutward ? between(60, minutes - 35) : between(15, minutes - 65)
    const stop = (place: number, isTight: boolean): FileStop =>
      isTight ? { place, from, to: from + 15, service: 3 } : { place, from: 0, to: 1440, service: 3 }
    return {
      id: String(at + 1),
      load: 1,
      maxRide: 30,
      pickUp: stop(at + 1, !isOutward),
      dropOff: stop(at + 1 + count, isOutward),
    }
  })
  const vehicles = Array.from({ length: cars }, (_, car) => ({
    id: `v${car + 1}`,
    capacity: 3,
    place: 0,
    from: 0,
    to: 1440,
    maxMinutes: minutes,
  }))
  return { points: [[0, 0], ...points], vehicles, requests }
}
