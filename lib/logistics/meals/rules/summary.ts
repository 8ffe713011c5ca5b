import type { Arrangement } from "@/lib/core/contracts/arrangement"
import { DAY } from "@/lib/kernel/day-minutes"
import { groupedBy } from "@/lib/kernel/grouped"
import type { Sentence } from "@/lib/kernel/sentence"
import type { Arrangements } from "@/lib/session/itineraries/rules/arrangements"
import { clockText, holdersOf } from "@/lib/session/itineraries/rules/group-news"
import type { Summary } from "@/lib/session/itineraries/rules/summary"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"

const styleOf = ({ sentence: { values } }: Arrangement): string =>
  JSON.stringify([values.sitting, values.place, values.packed, values.audience])

/** One line with each meal as most are served it, for all days in a row on which it is the same. Other servings are left. */
export function mealsOverview(present: Arrangements, plan: PlanSnapshot): Summary {
  const usual = new Map<string, Arrangement>()
  const inWaves = new Set<string>()
  for (const [key, servings] of groupedBy(holdersOf(present), ([meal]) => meal.key)) {
    const meal = servings.toSorted(([, a], [, b]) => b.length - a.length)[0]?.[0]
    const diners = servings.reduce((sum, [, ids]) => sum + ids.length, 0)
    if (meal && (2 * diners > present.size || meal.sentence.values.audience === "lodged")) usual.set(key, meal)
    if (servings.some(([{ at }]) => at !== meal?.at)) inWaves.add(key)
  }
  const runs: { first: Arrangement; last: Arrangement }[] = []
  for (const meal of [...usual.values()].sort((a, b) => a.at - b.at)) {
    const run = runs.find(({ last }) => last.at + DAY === meal.at && styleOf(last) === styleOf(meal))
    if (run) run.last = meal
    else runs.push({ first: meal, last: meal })
  }
  const line = runs.map(
    ({ first, last }): Sentence => ({
      key: "mail.firstMeals",
      values: {
        ...first.sentence.values,
        from: { shortDay: first.at },
        to: first === last ? "none" : { shortDay: last.at },
        time: clockText(first.at, plan),
      },
    }),
  )
  if ([...usual.keys()].some((key) => inWaves.has(key))) line.push({ key: "mail.firstWaves", values: {} })
  const isLeft = (meal: Arrangement): boolean => {
    const common = usual.get(meal.key)
    return !common || common.at !== meal.at || styleOf(common) !== styleOf(meal)
  }
  return { lines: line.length > 0 ? [line] : [], leftOf: (own) => own.filter(isLeft).map(({ sentence }) => sentence) }
}
