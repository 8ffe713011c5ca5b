import { isBetweenPeople } from "../../schema/constraint"
import type { InfeasibleFact } from "../../schema/infeasible"
import { type ChosenSeats, chosenOf, type Element, type SeatingContext } from "./context"
import { tooFewSeats } from "./count"
import { type Budget, searchAll } from "./search"
import { forbiddenByShape } from "./shapes"

/** Halls up to this size are decided by exhaustive search if nothing faster works. */
const SMALL_SEATS = 30
const SMALL_PEOPLE = 14
/** In larger halls, groups of up to this many linked people are searched separately. */
const CIRCLE = 8

/**
 * A proof that these elements cannot be fulfilled together; null when there is none. In small halls null means that
 * they can.
 */
export function refute(context: SeatingContext, elements: readonly Element[], budget: Budget): InfeasibleFact | null {
  const chosen = chosenOf(context, elements)
  return (
    lockFacts(context, chosen) ??
    tooFewSeats(context, chosen) ??
    forbiddenByShape(context, chosen) ??
    tried(context, chosen, budget)
  )
}

/** True when an exhaustive search can decide everything. */
export const isSmall = ({ people, index }: SeatingContext): boolean =>
  people.length <= SMALL_PEOPLE && index.seats.length <= SMALL_SEATS

function lockFacts({ usable }: SeatingContext, { locked, rules }: ChosenSeats): InfeasibleFact | null {
  for (const [id, seat] of locked) {
    if (usable[seat] === 0) return { code: "lock_on_blocked", ids: [id] }
    const against = rules.some((rule) => rule.people.has(id) && rule.allowed[seat] === 0)
    if (against) return { code: "lock_not_allowed", ids: [id] }
  }
  return null
}

function tried(context: SeatingContext, chosen: ChosenSeats, budget: Budget): InfeasibleFact | null {
  const structural = chosen.constraints.some(({ kind }) => STRUCTURAL.has(kind))
  if (!structural) return null
  if (isSmall(context)) {
    const { answer } = searchAll(context, chosen, context.people, budget)
    return answer === "impossible" ? { code: "no_arrangement", people: context.people.length, ids: [] } : null
  }
  for (const ids of circles(chosen)) {
    const people = context.people.filter(({ id }) => ids.has(id))
    const own = chosen.constraints.filter(isBetweenPeople)
    if (people.length < 2 || people.length > CIRCLE) continue
    const { answer } = searchAll(context, { ...chosen, constraints: own }, people, budget)
    if (answer === "impossible") return { code: "no_arrangement", people: people.length, ids: [...ids] }
  }
  return null
}

const STRUCTURAL: ReadonlySet<string> = new Set([
  "nextTo",
  "together",
  "apart",
  "contiguous",
  "headsInFront",
  "reserve",
  "noLoneSeat",
])

/** Groups of people linked by "side by side" and "keep apart". */
function circles({ constraints }: ChosenSeats): Set<string>[] {
  let found: Set<string>[] = []
  for (const constraint of constraints) {
    if (!isBetweenPeople(constraint)) continue
    const joined = new Set(constraint.people)
    const others = found.filter((circle) => {
      const meets = constraint.people.some((id) => circle.has(id))
      if (meets) for (const id of circle) joined.add(id)
      return !meets
    })
    found = [...others, joined]
  }
  return found
}
