import type { SeatHallInput } from "../../schema"
import type { Infeasible, InfeasibleFact } from "../../schema/infeasible"
import { type Element, groundOf, type SeatingContext } from "./context"
import { isSmall, refute } from "./refute"
import type { Budget } from "./search"

/** Step limit of the exhaustive search for one answer. */
const STEPS = 2_000_000
/** How many smaller sets are tried to prove that none exists. */
const TRIES = { small: 6000, large: 250 }

/**
 * Explains why the hard requirements and locks cannot all be fulfilled: the smallest contradicting set, with its proof;
 * null when nothing can be proven. Rules for single people (zones, excluded seats, distances, voting units, tellers,
 * locks, number of seats) are decided exactly in halls of any size. Rules between people are decided exactly in small
 * halls, and in large ones only where proofs by shape or by small groups of people are possible.
 */
export function explainInfeasible(input: SeatHallInput): Infeasible | null {
  const context = groundOf(input)
  const budget = { steps: STEPS }
  const bare = refute(context, [], budget)
  if (bare) return answer([], bare, true)
  const all = context.elements
  if (!refute(context, all, budget)) return null
  const core = minimal(context, [], all, budget)
  const { found, smallest } = smaller(context, core, budget)
  const elements = found ?? core
  return answer(elements, refute(context, elements, { steps: STEPS }) as InfeasibleFact, smallest)
}

function answer(elements: readonly Element[], fact: InfeasibleFact, smallest: boolean): Infeasible {
  return {
    constraintIds: elements.flatMap((element) => (element.kind === "constraint" ? [element.constraint.id] : [])),
    lockedIds: elements.flatMap((element) => (element.kind === "lock" ? [element.lock.participationId] : [])),
    fact,
    smallest,
  }
}

/** The smallest part of `some` that, together with `with_`, is impossible. Removes unneeded halves at once. */
function minimal(
  context: SeatingContext,
  kept: readonly Element[],
  some: readonly Element[],
  budget: Budget,
): Element[] {
  if (kept.length > 0 && refute(context, kept, budget)) return []
  if (some.length === 1) return [...some]
  const middle = some.length >> 1
  const first = some.slice(0, middle)
  const second = some.slice(middle)
  const ofSecond = minimal(context, [...kept, ...first], second, budget)
  const ofFirst = minimal(context, [...kept, ...ofSecond], first, budget)
  return [...ofFirst, ...ofSecond]
}

/** Looks for a smaller contradicting set, beginning with size one. `smallest`: all of them were tried. */
function smaller(
  context: SeatingContext,
  core: readonly Element[],
  budget: Budget,
): { found: Element[] | null; smallest: boolean } {
  let tries = isSmall(context) ? TRIES.small : TRIES.large
  for (let size = 1; size < core.length; size++) {
    for (const some of choices(context.elements, size)) {
      if (tries-- <= 0 || budget.steps <= 0) return { found: null, smallest: false }
      if (refute(context, some, budget)) return { found: some, smallest: true }
    }
  }
  return { found: null, smallest: true }
}

/** All combinations of `size` elements, in list order. */
function* choices(all: readonly Element[], size: number, from = 0): Generator<Element[]> {
  if (size === 0) {
    yield []
    return
  }
  for (let at = from; at + size <= all.length; at++) {
    for (const rest of choices(all, size - 1, at + 1)) yield [all[at] as Element, ...rest]
  }
}
