import { countPeriod } from "@/lib/core/office/rules/count-period"
import type { OwnDays } from "@/lib/core/office/schema"
import type { ShownStep, Standing, StepKind } from "../schema/item"

type Dates = Pick<Standing, "firstDue" | "due">
type Setting = Pick<ShownStep, "kind" | "due" | "counting">

/** The dates of an item by another calendar; null when they stay. A date that was given is never taken away, so none moves earlier. */
export function recounted(item: Dates & { readonly steps: readonly Setting[] }, ownDays: OwnDays): Dates | null {
  const laterOf = (day: string, kinds: readonly StepKind[]): string => {
    const counting = item.steps.findLast(({ kind, due }) => due !== null && kinds.includes(kind))?.counting
    const anew = counting ? countPeriod(counting.from, counting.period, ownDays).due : day
    return anew > day ? anew : day
  }
  const firstDue = laterOf(item.firstDue, ["open", "correct"])
  const due = laterOf(item.due < firstDue && item.due >= item.firstDue ? firstDue : item.due, [
    "open",
    "correct",
    "extend",
    "reopen",
  ])
  return firstDue === item.firstDue && due === item.due ? null : { firstDue, due }
}
