import { seatRuns } from "@/lib/core/venues/rules/seat-runs"
import type { HallGeometry, Seat } from "@/lib/core/venues/schema"
import { oncePer } from "@/lib/kernel/recent"
import { OVERLAP } from "../grid"

/** A hall with its seats as indexes into `geometry.seats`, so that rules can count instead of search. */
export type HallIndex = {
  geometry: HallGeometry
  seats: readonly Seat[]
  at: ReadonlyMap<string, number>
  /**
   * The next seat in the same row and block to the left and right (a gap in the numbers separates blocks); −1 = none.
   */
  left: Int32Array
  right: Int32Array
  /** The neighbours of a seat within a delegation's block: beside (also across an aisle), in front and behind. */
  around: readonly (readonly number[])[]
  /** True when some seats of the hall have a voting unit and others do not. */
  votingUnits: boolean
}

const known = new WeakMap<HallGeometry, HallIndex>()

/** The index of a hall. Computed once per geometry. */
export function hallIndex(geometry: HallGeometry): HallIndex {
  const old = known.get(geometry)
  if (old) return old
  const { seats } = geometry
  const left = new Int32Array(seats.length).fill(-1)
  const right = new Int32Array(seats.length).fill(-1)
  const around: number[][] = seats.map(() => [])
  const { rows, byArea } = rowsOf(seats)
  for (const row of rows) {
    const first = seats[row[0] as number] as Seat
    const behind = byArea.get(first.area)?.[first.rowIndex + 1] ?? []
    let from = 0
    for (const [place, number] of row.entries()) {
      const seat = seats[number] as Seat
      const next = row[place + 1]
      if (next !== undefined) {
        around[number]?.push(next)
        around[next]?.push(number)
        const beside = seats[next] as Seat
        if (beside.block === seat.block && beside.seatIndex === seat.seatIndex + 1) {
          right[number] = next
          left[next] = number
        }
      }
      while (from < behind.length && (seats[behind[from] as number] as Seat).x <= seat.x - OVERLAP) from++
      for (let other = from; other < behind.length; other++) {
        const below = behind[other] as number
        if ((seats[below] as Seat).x >= seat.x + OVERLAP) break
        around[number]?.push(below)
        around[below]?.push(number)
      }
    }
  }
  const hall = seats.filter((seat) => seat.area !== "stage")
  const made: HallIndex = {
    geometry,
    seats,
    at: new Map(seats.map((seat, index) => [seat.id, index])),
    left,
    right,
    around,
    votingUnits: hall.some((seat) => seat.votes === false) && hall.some((seat) => seat.votes !== false),
  }
  known.set(geometry, made)
  return made
}

/** For each seat, the one or two seats that are next to it. */
export const seatsBeside = oncePer(({ geometry, at }: HallIndex): HallIndex["around"] => {
  const beside: number[][] = geometry.seats.map(() => [])
  for (const { seats, isRing } of seatRuns(geometry)) {
    const numbers = seats.map(({ id }) => at.get(id) as number)
    for (const [place, seat] of numbers.entries()) {
      const next = numbers[isRing ? (place + 1) % numbers.length : place + 1]
      if (next === undefined) continue
      beside[seat]?.push(next)
      beside[next]?.push(seat)
    }
  }
  return beside
})

/** The rows of all areas in the order of the seats, each from left to right, and the rows of an area by index. */
function rowsOf(seats: readonly Seat[]): { rows: number[][]; byArea: Map<string, number[][]> } {
  const rows: number[][] = []
  const byArea = new Map<string, number[][]>()
  for (const [index, { area, rowIndex }] of seats.entries()) {
    const own = byArea.get(area) ?? []
    if (own.length === 0) byArea.set(area, own)
    const row = own[rowIndex]
    if (row) {
      row.push(index)
      continue
    }
    const started = [index]
    own[rowIndex] = started
    rows.push(started)
  }
  for (const row of rows) row.sort((a, b) => (seats[a] as Seat).x - (seats[b] as Seat).x)
  return { rows, byArea }
}

/**
 * One mark per seat of each hall, all 0 between calls. Reused, because creating them would take time for the whole
 * hall.
 */
const marks = new WeakMap<HallIndex["around"], Uint8Array>()

/**
 * The connected parts of some seats (given by index, each once), largest first. Of equal parts, the one found first.
 */
export function partsOf(chosen: readonly number[], around: HallIndex["around"]): number[][] {
  const open = marks.get(around) ?? new Uint8Array(around.length)
  marks.set(around, open)
  for (const seat of chosen) open[seat] = 1
  const parts: number[][] = []
  for (const start of chosen) {
    if (open[start] === 0) continue
    open[start] = 0
    const part = [start]
    for (let at = 0; at < part.length; at++) {
      for (const next of around[part[at] as number] as readonly number[]) {
        if (open[next] === 0) continue
        open[next] = 0
        part.push(next)
      }
    }
    parts.push(part)
  }
  return parts.sort((a, b) => b.length - a.length)
}
