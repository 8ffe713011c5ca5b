import { chance } from "@/lib/kernel/dice"
import { overlaps } from "@/lib/kernel/interval"
import type { Board, Gap, Helper, Turn } from "./fill-board"
import { busySweep, fits, give } from "./fill-board"

/** The most pairs of a shift and a helper that the search looks at, and its most rounds. */
const MOST_WORK = 24_000_000
const MOST_ROUNDS = 3000
/** The step by which prices move shrinks over so many rounds, and then begins anew. */
const COOLING = 300
const FIRST_STEP = 0.1
const LAST_STEP = 0.001
/** In steps. Without it, helpers who are alike would all choose alike. */
const NOISE = 0.3

/** Returns those who got a turn. */
function giveToLeastBusy(open: readonly Turn[], helpers: readonly Helper[]): Helper[] {
  const chosen = [...helpers].sort((a, b) => a.minutes - b.minutes).slice(0, open.length)
  for (const [at, helper] of chosen.entries()) give(open[at] as Turn, helper)
  return chosen
}

/** Gives every open place for which somebody is free to whoever of them works least. */
export function dealOpenPlaces({ gaps, keepers }: Board): void {
  const sweeps = keepers.map(({ turns }) => busySweep(turns))
  const freeFrom = keepers.map(() => -Infinity)
  for (const gap of gaps) {
    const open = gap.turns.filter(({ keeper }) => !keeper)
    if (open.length === 0) continue
    const free = gap.candidates.filter(({ index }) => (freeFrom[index] as number) <= gap.from && !sweeps[index]?.(gap))
    for (const { index } of giveToLeastBusy(open, free)) freeFrom[index] = gap.to
  }
}

/** Finds the shifts of the greatest total worth that one helper can take (weighted interval scheduling), as indices of `gaps`. */
function planner(gaps: readonly Gap[]): (helper: Helper, worth: Float64Array) => number[] {
  const endedBefore = Int32Array.from(gaps, ({ from }) => gaps.findIndex(({ to }) => to > from))
  const allows = gaps.map((gap) => gap.allows)
  const most = new Float64Array(gaps.length + 1)
  return ({ index }, worth) => {
    for (let at = 0; at < gaps.length; at++) {
      const taking = allows[at]?.[index] ? (worth[at] as number) + (most[endedBefore[at] as number] as number) : 0
      most[at + 1] = Math.max(most[at] as number, taking)
    }
    const plan: number[] = []
    for (let at = gaps.length - 1; at >= 0; at--) {
      if (most[at + 1] === most[at]) continue
      plan.push(at)
      at = endedBefore[at] as number
    }
    return plan
  }
}

/**
 * Fills more places by Lagrangian relaxation. Each shift has a price from 0 to 1, which rises while it lacks people and falls
 * while too many want it. Helpers take turns to choose the shifts that pay best, and the round that covers most places is kept.
 * The prices also give an upper bound, so the search usually ends early, with proof that no more can be filled.
 */
export function fillMorePlaces({ gaps, turns, keepers, dice }: Board): void {
  let filled = turns.filter(({ keeper }) => keeper).length
  if (filled === turns.length) return
  const bestPlan = planner(gaps)
  const prices = new Float64Array(gaps.length).fill(0.5)
  const offers = new Float64Array(gaps.length)
  const lacking = Int32Array.from(gaps, (gap) => gap.turns.length)
  const plans = keepers.map((): number[] => [])
  const sumOf = (plan: readonly number[]): number => plan.reduce((sum, at) => sum + (prices[at] as number), 0)
  const upperBound = (): number =>
    gaps.reduce((sum, gap, at) => sum + gap.turns.length * (1 - (prices[at] as number)), 0) +
    keepers.reduce((sum, helper) => sum + sumOf(bestPlan(helper, prices)), 0)
  let best: number[][] | null = null
  let bound = turns.length
  const rounds = Math.min(MOST_ROUNDS, MOST_WORK / (gaps.length * keepers.length))
  const cooling = Math.min(COOLING, Math.ceil(rounds))
  for (let round = 0; round < rounds && filled < bound; round++) {
    const step = FIRST_STEP * (LAST_STEP / FIRST_STEP) ** ((round % cooling) / cooling)
    const offer = (at: number, more: number): void => {
      const lack = (lacking[at] as number) + more
      lacking[at] = lack
      offers[at] = (prices[at] as number) + step * (lack - 0.5 + NOISE * (chance(dice) - 0.5))
    }
    for (const at of gaps.keys()) offer(at, 0)
    for (const helper of keepers) {
      for (const at of plans[helper.index] ?? []) offer(at, 1)
      const plan = bestPlan(helper, offers)
      for (const at of plan) offer(at, -1)
      plans[helper.index] = plan
    }
    let covered = turns.length
    for (const [at, lack] of lacking.entries()) {
      covered -= Math.max(0, lack)
      prices[at] = Math.min(1, Math.max(0, (prices[at] as number) + (step * lack) / 2))
    }
    if (covered > filled) best = [...plans]
    filled = Math.max(filled, covered)
    if (round % 10 === 9) bound = Math.min(bound, Math.floor(upperBound() + 1e-6))
  }
  if (!best) return
  for (const turn of turns) give(turn, undefined)
  const takers = gaps.map((): Helper[] => [])
  for (const helper of keepers) for (const at of best[helper.index] ?? []) takers[at]?.push(helper)
  for (const [at, gap] of gaps.entries()) giveToLeastBusy(gap.turns, takers[at] ?? [])
}

/** Where a shift would have nobody at all, somebody comes over from a shift that has several. As many places stay filled. */
export function staffEmptyShifts({ gaps }: Board): void {
  const people = new Map(
    gaps.map((gap) => [gap, gap.shift.holders.length + gap.turns.filter(({ keeper }) => keeper).length]),
  )
  for (const gap of gaps) {
    const [turn] = gap.turns
    if (!turn || people.get(gap) !== 0) continue
    for (const helper of gap.candidates) {
      const own = helper.turns.find((other) => overlaps(other, gap))
      const there = (own && people.get(own.gap)) ?? 0
      if (!own || there < 2 || !fits(helper, turn, own)) continue
      give(own, undefined)
      give(turn, helper)
      people.set(own.gap, there - 1).set(gap, 1)
      break
    }
  }
}
