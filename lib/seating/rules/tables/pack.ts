import { drawn, nextState } from "@/lib/kernel/random"
import { type Block, COSTS, type Packing } from "../../schema/packing"
import { PackingState, UNSEATED } from "./packing-state"

/** The search ends after this many rounds without a better plan, and after `MOST_ROUNDS` at the latest. */
const PATIENCE = { least: 200, perBlock: 200, most: 5000 }
const MOST_ROUNDS = 20_000
/** While a rule is broken or somebody lacks a seat, both limits are this many times higher. */
const TROUBLE_FACTOR = 3
/** Rounds between two looks for the blocks that are in trouble. */
const REVIEW_EVERY = 100
/** How often a refill passes over a gap, so that it does not always make the same choice. */
const SKIP = 0.05
/** After this many rounds for each block without a better plan, every tenth round may end up to `SLACK` above the best. */
const STUCK_AFTER = 20
const SLACK = 150
/** Smaller differences in cost are rounding. */
const EPSILON = 1e-3

type Search = {
  readonly packing: Packing
  readonly state: PackingState
  /** The blocks of each circle. */
  readonly blocksOf: readonly (readonly number[])[]
  /** A whole number from 0 to `count` − 1. */
  readonly below: (count: number) => number
}

const oneOf = ({ below }: Search, list: readonly number[]): number | undefined => list[below(list.length)]

/** The circle that holds a block most strongly to others; −1 = none. */
function homeOf({ circles }: Packing, block: Block): number {
  const weightOf = (circle: number): number => circles[circle]?.weight ?? 0
  return block.circles.reduce((home, { circle }) => (weightOf(circle) < weightOf(home) ? circle : home), -1)
}

/** A first packing: blocks with few allowed gaps, then the members of each circle where all of them fit, then the rest, large ones first. */
function fillGreedily({ packing, state }: Search): void {
  const { blocks, gaps } = packing
  const choices = new Map<Float64Array, number>()
  const waiting = new Map<number, number>()
  const order = blocks.map((block, number) => {
    const allowed = choices.get(block.costs) ?? block.costs.filter((cost) => cost < COSTS.topTable).length
    choices.set(block.costs, allowed)
    const home = homeOf(packing, block)
    if (home >= 0) waiting.set(home, (waiting.get(home) ?? 0) + block.size)
    return { number, size: block.size, home, allowed: 2 * allowed > gaps.length ? gaps.length : allowed }
  })
  const sizeOf = (home: number): number => waiting.get(home) ?? 0
  order.sort((a, b) => a.allowed - b.allowed || sizeOf(b.home) - sizeOf(a.home) || a.home - b.home || b.size - a.size)
  for (const { number, size, home } of order) {
    const following = Math.max(0, sizeOf(home) - size)
    const weight = packing.circles[home]?.weight ?? 0
    let best = { gap: UNSEATED, cost: Number.POSITIVE_INFINITY }
    for (let gap = 0; gap < gaps.length; gap++) {
      const room = (state.room[gap] as number) - size
      if (room < 0) continue
      // Those who follow gain from each other only as far as they fit here.
      const joining = Math.min(room, following)
      const filling = following > 0 ? room / 1000 : state.costOfFilling(number, gap)
      const cost = state.costOfPeople(number, gap) + filling + (weight * joining * (joining + 1)) / 2
      if (cost < best.cost) best = { gap, cost }
    }
    if (best.gap !== UNSEATED) state.put(number, best.gap)
    if (home >= 0) waiting.set(home, following)
  }
}

/** The blocks that have no seats or break a hard rule. */
function blocksInTrouble({ state }: Search): number[] {
  return [...state.gapOf.keys()].filter((number) => {
    const gap = state.gapOf[number] as number
    if (gap === UNSEATED) return true
    state.take(number)
    const cost = state.costOfPeople(number, gap)
    state.put(number, gap)
    return cost >= COSTS.hardRule / 2
  })
}

/** A gap that may help a block: that of somebody related, one that it is allowed, one with free seats, or any. */
function gapFor(search: Search, number: number): number {
  const { packing, state, blocksOf, below } = search
  const { circles, costs } = packing.blocks[number] as Block
  const count = packing.gaps.length
  const way = below(4)
  const related = way === 0 ? oneOf(search, blocksOf[circles[below(circles.length)]?.circle ?? -1] ?? []) : undefined
  if (related !== undefined) return state.gapOf[related] as number
  const start = below(count)
  let best = start
  for (let step = 1; step < count && way < 3; step++) {
    const gap = (start + step) % count
    if (way === 1 ? (costs[gap] as number) < (costs[best] as number) : state.room[best] === 0) best = gap
    else if (way !== 1) break
  }
  return best
}

/** Puts blocks into the cheapest of these gaps one by one, in an order that varies. Returns the change in cost. */
function refill({ packing, state, below }: Search, numbers: readonly number[], gaps: readonly number[]): number {
  const way = below(4)
  const salt = 1 + below(1000)
  const order = numbers
    .map((number) => {
      const block = packing.blocks[number] as Block
      const home = way === 1 ? homeOf(packing, block) : -1
      const first = way === 0 ? 0 : home >= 0 ? 100 * (1 + (((home + 1) * salt) % 97)) + block.size : block.size
      return { number, key: first * 1000 + below(way === 2 ? 2500 : 1000) }
    })
    .sort((a, b) => b.key - a.key)
  const looksAtFilling = below(2) === 0
  let change = 0
  for (const { number } of order) {
    let best = UNSEATED
    let least = Number.POSITIVE_INFINITY
    for (const gap of gaps) {
      let cost = state.costOfPeople(number, gap)
      if (cost === Number.POSITIVE_INFINITY) continue
      cost += looksAtFilling ? state.costOfFilling(number, gap) : way === 1 ? -(state.room[gap] as number) / 100 : 0
      if (below(1000) < SKIP * 1000) cost += COSTS.hardRule / 2
      if (cost >= least) continue
      best = gap
      least = cost
    }
    if (best !== UNSEATED) change += state.put(number, best)
  }
  return change
}

/** Empties a few gaps around one block and fills them again. Keeps the result unless it is worse by more than `allowed`, and returns the change in cost. */
function tryRound(search: Search, troubled: readonly number[], allowed: number): number {
  const { packing, state, below } = search
  const seed = (below(2) === 0 ? oneOf(search, troubled) : undefined) ?? below(packing.blocks.length)
  const wanted = [gapFor(search, seed), state.gapOf[seed] as number]
  for (let more = below(3); more > 0; more--) wanted.splice(below(3), 0, gapFor(search, seed))
  const gaps = [...new Set(wanted)].filter((gap) => gap !== UNSEATED)
  const numbers: number[] = []
  for (const gap of gaps) numbers.push(...(state.blocksIn[gap] as number[]))
  for (const number of [seed, oneOf(search, troubled), oneOf(search, troubled)])
    if (number !== undefined && state.gapOf[number] === UNSEATED && !numbers.includes(number)) numbers.push(number)
  const before = numbers.map((number) => state.gapOf[number] as number)
  let change = 0
  for (const number of numbers) if (state.gapOf[number] !== UNSEATED) change += state.take(number)
  change += refill(search, numbers, gaps)
  if (change < allowed + EPSILON) return change
  for (const number of numbers) if (state.gapOf[number] !== UNSEATED) state.take(number)
  for (const [at, number] of numbers.entries()) if (before[at] !== UNSEATED) state.put(number, before[at] as number)
  return 0
}

/**
 * The gap of each block, or `UNSEATED`. A large neighbourhood search (ruin and recreate) with a fixed seed and a counted number of
 * rounds, so the same packing always gives the same result.
 */
export function pack(packing: Packing): Int32Array {
  const { blocks, gaps, circles } = packing
  const state = new PackingState(packing)
  if (blocks.length === 0 || gaps.length === 0) return state.gapOf
  let random = 1
  const below = (count: number): number => {
    random = nextState(random)
    return Math.floor(drawn(random) * count)
  }
  const blocksOf: number[][] = circles.map(() => [])
  for (const [number, block] of blocks.entries()) for (const { circle } of block.circles) blocksOf[circle]?.push(number)
  const search: Search = { packing, state, blocksOf, below }
  fillGreedily(search)
  const best = state.gapOf.slice()
  const patience = Math.min(PATIENCE.most, PATIENCE.least + PATIENCE.perBlock * blocks.length)
  let troubled: number[] = []
  let aboveBest = 0
  for (let round = 0, improvedAt = 0; ; round++) {
    if (round % REVIEW_EVERY === 0) troubled = blocksInTrouble(search)
    const factor = troubled.length > 0 ? TROUBLE_FACTOR : 1
    if (round >= MOST_ROUNDS * factor || round - improvedAt > patience * factor) return best
    const mayWorsen = round - improvedAt > STUCK_AFTER * blocks.length && below(10) === 0
    aboveBest += tryRound(search, troubled, mayWorsen ? Math.max(0, SLACK - aboveBest) : 0)
    if (aboveBest > -EPSILON) continue
    aboveBest = 0
    best.set(state.gapOf)
    improvedAt = round
  }
}
