import { seatRuns } from "@/lib/core/venues/rules/seat-runs"
import type { Board } from "./board"
import { maySit, wayBetween } from "./board"
import type { Change } from "./score"

const TRIED = 120

/**
 * 相邻: the step that seats these people side by side (or at one table). The people who sit there take the seats that
 * become free, own delegation first. Nearby seats of their own delegation are tried first. Null when no step improves
 * the plan.
 */
export function gather(board: Board, ids: readonly string[], isSideBySide = false): readonly Change[] | null {
  const seated = ids.filter((id) => board.placed.seatOf.has(id))
  const movable = seated.filter((id) => !board.fixed.has(id))
  if (seated.length < 2 || movable.length === 0) return null
  let best: { changes: readonly Change[]; gain: number } | null = null
  for (const window of mostPromising(board, seated, (isSideBySide ? neighbouringSeats : windowsFor)(board, seated))) {
    for (const order of [movable, [...movable].reverse()]) {
      const changes = fill(board, window, order, seated)
      const gain: number = changes ? board.score.gain(changes, best?.gain ?? 0) : 0
      if (changes && gain > (best?.gain ?? 0)) best = { changes, gain }
    }
  }
  return best?.changes ?? null
}

/** Every group of neighbouring seats that these people could take. */
function neighbouringSeats({ placed: { index, takenBy }, open }: Board, ids: readonly string[]): number[][] {
  return seatRuns(index.geometry)
    .filter(({ seats }) => seats.length >= ids.length)
    .flatMap(({ seats, isRing }) => {
      const numbers = seats.map(({ id }) => index.at.get(id) as number)
      const line = isRing ? [...numbers, ...numbers] : numbers
      return numbers.map((_, start) => line.slice(start, start + ids.length))
    })
    .filter((window) => window.length === ids.length)
    .filter((window) => window.every((seat) => open.has(seat) || ids.includes(takenBy[seat] ?? "")))
}

/** Groups of adjacent seats (or places at one table) for this number of people. */
function windowsFor({ placed, open }: Board, ids: readonly string[]): number[][] {
  const { index, seatOf, takenBy } = placed
  const windows: number[][] = []
  const tables = new Map<string, number[]>()
  for (const start of [...open, ...ids.flatMap((id) => seatOf.get(id) ?? []).filter((seat) => !open.has(seat))]) {
    const table = index.seats[start]?.table
    if (table !== undefined) {
      tables.set(table, [...(tables.get(table) ?? []), start])
      continue
    }
    const run: number[] = []
    for (let at = start; at >= 0 && run.length < ids.length; at = index.right[at] as number) run.push(at)
    if (run.length === ids.length) windows.push(run)
  }
  for (const seats of tables.values()) {
    const preference = (seat: number): number =>
      ids.includes(takenBy[seat] ?? "") ? 0 : takenBy[seat] === null ? 1 : 2
    if (seats.length >= ids.length)
      windows.push(seats.sort((a, b) => preference(a) - preference(b) || a - b).slice(0, ids.length))
  }
  return windows
}

function mostPromising({ placed, unitOf }: Board, ids: readonly string[], windows: readonly number[][]): number[][] {
  const { seatOf, takenBy } = placed
  const own = new Set(ids.flatMap(unitOf))
  const home = seatOf.get(ids[0] ?? "") ?? 0
  const strangers = (window: readonly number[]): number =>
    window.filter((seat) => takenBy[seat] !== null && !own.has(takenBy[seat] ?? "")).length
  return windows
    .map((window) => ({ window, cost: 40 * strangers(window) + wayBetween(placed, home, window[0] as number) }))
    .sort((a, b) => a.cost - b.cost || (a.window[0] as number) - (b.window[0] as number))
    .slice(0, TRIED)
    .map(({ window }) => window)
}

function fill(
  board: Board,
  window: readonly number[],
  movable: readonly string[],
  all: readonly string[],
): Change[] | null {
  const { placed, fixed } = board
  const stay = new Set(all.filter((id) => !movable.includes(id)))
  const open = window.filter((seat) => !stay.has(placed.takenBy[seat] ?? ""))
  if (open.length !== movable.length) return null
  const changes = movable.map((id, at) => ({ id, to: open[at] as number }))
  if (!changes.every(({ id, to }) => maySit(board, id, to))) return null
  const filled = new Set(open)
  const going = open.flatMap((seat) => placed.takenBy[seat] ?? []).filter((id) => !movable.includes(id))
  if (going.some((id) => fixed.has(id))) return null
  const left = movable
    .map((id) => ({ id, seat: placed.seatOf.get(id) as number }))
    .filter((sitter) => !filled.has(sitter.seat))
  for (const id of going) {
    const unit = new Set(board.unitOf(id))
    const at = Math.max(
      0,
      left.findIndex((sitter) => unit.has(sitter.id)),
    )
    const [seat] = left.splice(at, 1)
    if (!seat) return null
    changes.push({ id, to: seat.seat })
  }
  return changes.filter(({ id, to }) => placed.seatOf.get(id) !== to)
}
