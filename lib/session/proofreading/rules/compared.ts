import { comparedHeadcounts, comparedSalutations } from "./audience"
import { comparedPlaces, comparedSessions } from "./facts"
import { namesIn, type TextSlip } from "./names"
import type { TextContext } from "./text-context"
import { comparedDates, comparedTimes, comparedWeekdays } from "./times"

const COMPARISONS = [
  ["session", comparedSessions],
  ["date", comparedDates],
  ["weekday", comparedWeekdays],
  ["time", comparedTimes],
  ["place", comparedPlaces],
  ["name", ({ text, plan }: TextContext): TextSlip[] => namesIn(text, plan.participants)],
  ["headcount", comparedHeadcounts],
  ["salutation", comparedSalutations],
] as const
type Fact = (typeof COMPARISONS)[number][0]

/** How often each kind of fact was compared in a text. `missing`: the day, time or place was not recognised in it, or the plan has none. */
export type Compared = { readonly counts: readonly (readonly [Fact, number])[]; readonly missing: readonly Fact[] }

/** What proofreading compared in a text, so that finding no mistake is not taken for having checked it. */
export function comparedIn(context: TextContext): Compared {
  const all = COMPARISONS.map(([fact, compare]) => [fact, compare(context).length] as const)
  const expected: readonly Fact[] = ["date", "time", "place"]
  return {
    counts: all.filter(([, count]) => count > 0),
    missing: all.filter(([fact, count]) => count === 0 && expected.includes(fact)).map(([fact]) => fact),
  }
}
