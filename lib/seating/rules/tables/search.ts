import { drawn, nextState } from "@/lib/kernel/random"
import type { TableProblem, TableSearch } from "../../schema/table-search"
import { type Board, boardOf, costOf, swap, swapCost } from "./board"
import { type CompiledTables, compileTables } from "./compile"
import { HARD } from "./price"

/** Steps per guest in the first cooling. Later coolings are longer, so that more time gives better results. */
const STEPS_PER_GUEST = 1000
const LEAST_STEPS = 20_000
const LONGER = 1.3
/**
 * Start and end temperature, relative to the cost of a hard violation (twice the highest weight, or 1 without weights).
 */
const HOT = 0.35
const COLD = 0.09
/** The share of swaps with a guest who is equal for some rule. */
const ALIKE = 0.75

/**
 * Starts a search: fixed guests on their seats, those of `start` (the current plan) where they are, then everybody
 * else, most important first, at the best table. The same problem, seed and start give the same search.
 */
export function startSearch(problem: TableProblem, seed: number, start: readonly number[] = []): TableSearch {
  const compiled = compileTables(problem)
  const board = boardOf(compiled, opening(compiled, start))
  seatTheRest(compiled, board)
  const cost = costOf(compiled, board)
  const at = [...board.at]
  return {
    iteration: 0,
    random: seed | 0,
    at,
    best: at,
    foundAt: 0,
    ...split(cost, "hard", "soft"),
    ...split(cost, "bestHard", "bestSoft"),
    done: isDone(compiled, cost),
  }
}

const split = <H extends string, S extends string>(cost: number, hard: H, soft: S) => {
  const whole = Math.floor(cost / HARD)
  return { [hard]: whole, [soft]: cost - whole * HARD } as Record<H | S, number>
}

/** True when there is nothing to improve, or nobody can move. */
const isDone = ({ movers, stops, layout }: CompiledTables, cost: number): boolean =>
  cost === 0 || movers.length === 0 || stops.length < 2 || stops.every((place) => place >= layout.seats)

/** Fixed guests and those of the current plan on their seats, all others without one. */
function opening({ layout, guests, fixed, stops }: CompiledTables, start: readonly number[]): Int32Array {
  const at = new Int32Array(layout.places).fill(-1)
  const placed = new Set<number>()
  const put = (guest: number, seat: number) => {
    if (guest < 0 || guest >= guests || placed.has(guest) || at[seat] !== -1) return
    at[seat] = guest
    placed.add(guest)
  }
  for (const { guest, seat } of fixed) put(guest, seat)
  for (const seat of stops) if (seat < layout.seats) put(start[seat] ?? -1, seat)
  let behind = layout.seats
  for (let guest = 0; guest < guests; guest++) if (!placed.has(guest)) at[behind++] = guest
  return at
}

/** Puts each guest at the table with the lowest cost; of equals the first. */
function seatTheRest(compiled: CompiledTables, board: Board): void {
  const { layout, guests, stops } = compiled
  const free = Array.from({ length: layout.tables }, (): number[] => [])
  for (const seat of stops)
    if (seat < layout.seats && board.at[seat] === -1) free[layout.tableOf[seat] as number]?.push(seat)
  for (let guest = 0; guest < guests; guest++) {
    const place = board.placeOf[guest] as number
    if (place < layout.seats) continue
    let best: { seat: number; cost: number; of: number[] } | null = null
    for (const of of free) {
      const seat = of[0]
      if (seat === undefined) continue
      const cost = swapCost(compiled, board, place, seat)
      if (!best || cost < best.cost) best = { seat, cost, of }
    }
    if (!best) break
    swap(compiled, board, place, best.seat)
    best.of.shift()
  }
  gatherBehind(compiled, board)
}

/** Moves guests without a seat to the first places outside the tables. */
function gatherBehind({ layout, guests }: CompiledTables, board: Board): void {
  let behind = layout.seats
  for (let guest = 0; guest < guests; guest++) {
    if ((board.placeOf[guest] as number) < layout.seats) continue
    board.at[board.placeOf[guest] as number] = -1
    board.placeOf[guest] = behind++
  }
  for (let guest = 0; guest < guests; guest++) board.at[board.placeOf[guest] as number] = guest
}

const EVERY = 64

/**
 * The temperature at an iteration: cools exponentially, then starts again with a longer cooling. Changes every 64
 * iterations.
 */
function temperatureAt(compiled: CompiledTables, iteration: number): number {
  let length = Math.max(LEAST_STEPS, STEPS_PER_GUEST * compiled.movers.length)
  let at = iteration - (iteration % EVERY)
  while (at >= length) {
    at -= length
    length = Math.ceil(length * LONGER)
  }
  const hot = HOT * compiled.hardAs
  return hot * (COLD / hot) ** (at / length)
}

/** Continues a search for some iterations, without changing the given one. Running in slices gives the same result. */
export function advanceSearch(compiled: CompiledTables, search: TableSearch, iterations: number): TableSearch {
  if (search.done) return search
  const { movers, hardAs } = compiled
  const board = boardOf(compiled, search.at)
  const { at, placeOf } = board
  const best = Int32Array.from(search.best)
  let { random, iteration, foundAt } = search
  let cost = search.hard * HARD + search.soft
  let bestCost = search.bestHard * HARD + search.bestSoft
  /** The board is the best so far and has not been copied yet. */
  let unsaved = false
  const draw = (): number => {
    random = nextState(random)
    return drawn(random)
  }
  const last = iteration + iterations
  let temperature = temperatureAt(compiled, iteration)
  while (iteration < last && bestCost > 0) {
    if (iteration % EVERY === 0) temperature = temperatureAt(compiled, iteration)
    iteration++
    const guest = movers[Math.floor(draw() * movers.length)] as number
    const p = placeOf[guest] as number
    const q = other(compiled, placeOf, guest, draw)
    const change = swapCost(compiled, board, p, q)
    if (change > 0) {
      const hard = Math.round(change / HARD)
      const felt = hard * hardAs + (change - hard * HARD)
      if (felt > 0 && draw() >= Math.exp(-felt / temperature)) continue
      if (unsaved) best.set(at)
      unsaved = false
    }
    swap(compiled, board, p, q)
    cost += change
    if (cost < bestCost) {
      bestCost = cost
      foundAt = iteration
      unsaved = true
    }
  }
  if (unsaved) best.set(at)
  return {
    iteration,
    random,
    at: [...at],
    best: [...best],
    foundAt,
    ...split(cost, "hard", "soft"),
    ...split(bestCost, "bestHard", "bestSoft"),
    done: isDone(compiled, bestCost),
  }
}

/** The place to swap with: in three of four cases that of a guest who is equal for some rule, else any. */
function other({ alike, stops }: CompiledTables, placeOf: Int32Array, guest: number, draw: () => number): number {
  const by = alike.length > 0 && draw() < ALIKE ? alike[Math.floor(draw() * alike.length)] : undefined
  const list = by?.lists[by.classes[guest] as number]
  if (list && list.length > 1) return placeOf[list[Math.floor(draw() * list.length)] as number] as number
  return stops[Math.floor(draw() * stops.length)] as number
}
