import { bestRuns } from "./best-runs"
import type { Line, LinePlacement } from "./line"

/**
 * 补位 of a block: everybody in list order, without gaps, with the fewest moved cards. A plan is valid if (1) people
 * follow the order of the list through the slots; (2) empty slots are only where the run is open: at the end of a
 * column, or at either end of a row; (3) runs that must be full are full if possible (a delegation's front row, the row
 * before a shorter last one, the front parts of columns that continue); (4) no run between two used ones is empty, so
 * that the block stays connected with those who do not move. Of all valid plans, takes one with the fewest moved cards
 * (tests compare with brute force). Null when there are fewer slots than people.
 */
export function closeUp(line: Line): LinePlacement | null {
  const cost = (run: number, from: number, count: number, before: number): number => {
    const slots = line.runs[run]?.slots ?? []
    let moved = 0
    for (let index = 0; index < count; index++) {
      const current = line.at.get(line.order[before + index] ?? "")
      if (current !== undefined && current !== slots[from + index]) moved++
    }
    return moved
  }
  const windows = windowsFor(line, cost)
  if (!windows) return null
  const placed = new Map<string, string>()
  let person = 0
  for (const [run, { from, count }] of windows.entries()) {
    for (const seatId of (line.runs[run]?.slots ?? []).slice(from, from + count)) {
      placed.set(line.order[person] ?? "", seatId)
      person++
    }
  }
  return placed
}

/**
 * 抽补: people from the ends of the block fill the gaps, as few as possible; everybody else stays. Only those few are
 * out of order. Valid plans as in closeUp, without (1). Null when there are fewer slots than people.
 */
export function pullReserve(line: Line): LinePlacement | null {
  const sits = new Set(line.at.values())
  const stay = (run: number, from: number, count: number): number =>
    (line.runs[run]?.slots ?? []).slice(from, from + count).filter((seatId) => sits.has(seatId)).length
  const windows = windowsFor(line, (run, from, count) => -stay(run, from, count))
  if (!windows) return null
  const wanted = windows.flatMap(({ from, count }, run) => (line.runs[run]?.slots ?? []).slice(from, from + count))
  return fillHoles(line, wanted)
}

/** People on a wanted seat stay. The others take the remaining wanted seats in order. */
export function fillHoles(line: Pick<Line, "order" | "at">, wanted: readonly string[]): LinePlacement {
  const seats = new Set(wanted)
  const placed = new Map<string, string>()
  for (const id of line.order) {
    const current = line.at.get(id)
    if (current !== undefined && seats.has(current)) placed.set(id, current)
  }
  const taken = new Set(placed.values())
  const holes = wanted.filter((seatId) => !taken.has(seatId))
  for (const id of line.order) {
    const hole = placed.has(id) ? undefined : holes.shift()
    if (hole !== undefined) placed.set(id, hole)
  }
  return placed
}

function windowsFor(line: Line, cost: Parameters<typeof bestRuns>[3]) {
  const ask = (full: readonly boolean[]) => bestRuns(line.runs, line.order.length, full, cost)
  return ask(line.full) ?? ask([])
}

/** 留空: nobody who has a seat moves. Newcomers and people whose seat is broken take the nearest free slot. */
export function leaveGap(line: Line): LinePlacement {
  const slots = line.runs.flatMap((run) => run.slots)
  const place = new Map(slots.map((seatId, index) => [seatId, index]))
  const stay = line.order.filter((id) => place.has(line.at.get(id) ?? ""))
  const placed = new Map(stay.map((id) => [id, line.at.get(id) ?? ""]))
  const free = new Set(slots.filter((seatId) => ![...placed.values()].includes(seatId)))
  let wish = 0
  for (const id of line.order) {
    const current = placed.get(id)
    if (current !== undefined) {
      wish = place.get(current) ?? wish
      continue
    }
    let nearest: string | null = null
    for (const seatId of free) {
      const way = (slot: string): number => Math.abs((place.get(slot) ?? 0) - wish)
      if (nearest === null || way(seatId) < way(nearest)) nearest = seatId
    }
    if (nearest === null) continue
    free.delete(nearest)
    placed.set(id, nearest)
  }
  return placed
}
