import { planOf, startSearch } from "@/lib/cars/dispatch/rules/plan"
import { searchUntil } from "@/lib/cars/dispatch/rules/timed"
import { problemOf } from "@/lib/cli/dispatch/problem-file"
import { NAMED_CARS, resultOf } from "@/lib/cli/dispatch/report"
import { wordsFor } from "@/lib/platform/messages"
import type { Result } from "./evaluate"
import type { Instance } from "./instances"

const processorMs = (): number => {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1000
}

/** `goal`: it ends as soon as all are served at this cost. */
type Budget = { readonly steps: number } | { readonly seconds: number; readonly goal?: number }

/** What `huiwu dispatch` gives within so many steps or processor seconds, and after how many seconds it had found that. */
export function solved(instance: Instance, seed: number, budget: Budget): Result & { seconds: number; steps: number } {
  const begun = processorMs()
  const { problem, roads } = problemOf(instance)
  const search = startSearch(problem, seed, roads)
  let found = { best: search.best, at: begun }
  if ("steps" in budget) for (let step = 0; step < budget.steps; step += 10) search.advance(10, step / budget.steps)
  else {
    const limit = { clock: processorMs, begun, ends: begun + budget.seconds * 1000 }
    for (let progress = 0; progress < 1 && !(search.best.missing === 0 && search.best.cost <= (budget.goal ?? 0)); ) {
      progress = searchUntil(search, limit, processorMs() + 20)
      if (search.best !== found.best) found = { best: search.best, at: processorMs() }
    }
  }
  const result = resultOf(instance, planOf(search, NAMED_CARS), { t: wordsFor("en", "dispatch"), locale: "en" })
  return { ...result, seconds: (found.at - begun) / 1000, steps: search.steps }
}
