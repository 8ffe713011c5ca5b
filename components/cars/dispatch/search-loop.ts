import { planOf, startSearch } from "@/lib/cars/dispatch/rules/plan"
import { withWaysOut } from "@/lib/cars/dispatch/rules/propose"
import { searchUntil } from "@/lib/cars/dispatch/rules/timed"
import type { DispatchProblem, Proposal } from "@/lib/cars/dispatch/schema"

export type SearchInput =
  | { readonly kind: "start"; readonly problem: DispatchProblem }
  | { readonly kind: "stop" | "drop" }
/** The proposal comes with the last news. */
export type SearchNews = { readonly progress: number; readonly proposal: Proposal | null }

/** Milliseconds of searching for each request, and for a whole day. */
const PER_REQUEST = 40
const SHORTEST = 200
const LONGEST = 20_000

/** Searches in slices of `pace.slice` milliseconds until the time is over or it is stopped. Runs in a worker, or on the page. */
export function searchLoop(
  tell: (news: SearchNews) => void,
  pace: { readonly slice: number; readonly pause: number },
): (input: SearchInput) => void {
  let timer: ReturnType<typeof setTimeout> | undefined
  let finish: (() => void) | null = null

  const start = (problem: DispatchProblem): void => {
    const clock = (): number => performance.now()
    const search = startSearch(problem)
    const begun = clock()
    const ends = begun + Math.min(LONGEST, Math.max(SHORTEST, PER_REQUEST * problem.requests.length))
    finish = () => {
      finish = null
      tell({ progress: 1, proposal: withWaysOut(problem, planOf(search)) })
    }
    const turn = (): void => {
      const progress = searchUntil(search, { clock, begun, ends }, clock() + pace.slice)
      if (progress >= 1) finish?.()
      else {
        tell({ progress, proposal: null })
        timer = setTimeout(turn, pace.pause)
      }
    }
    timer = setTimeout(turn, pace.pause)
  }

  return (input) => {
    clearTimeout(timer)
    if (input.kind === "start") start(input.problem)
    else if (input.kind === "stop") finish?.()
    else finish = null
  }
}
