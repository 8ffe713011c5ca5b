import { compileTables } from "@/lib/seating/rules/tables/compile"
import { advanceSearch } from "@/lib/seating/rules/tables/search"
import type { TableProblem, TableSearch } from "@/lib/seating/schema/table-search"

export type SearchInput =
  | { kind: "start"; problem: TableProblem; search: TableSearch }
  | { kind: "pause" }
  | { kind: "go" }
/** The progress of the search. `resting`: it is paused, or nothing can be improved. */
export type SearchNews = { search: TableSearch; resting: boolean }

/** Milliseconds of one slice, short on the page, which must stay responsive. */
type Pace = { slice: number; pause: number }
const REPORT = 120

/**
 * Searches in slices until paused, and reports progress regularly. Runs in a worker, or on the page where workers are
 * not available. The result depends only on the number of steps, not on speed.
 */
export function searchLoop(tell: (news: SearchNews) => void, pace: Pace): (input: SearchInput) => void {
  let compiled: ReturnType<typeof compileTables> | null = null
  let search: TableSearch | null = null
  let timer: ReturnType<typeof setTimeout> | undefined
  let steps = 512
  let reportedAt = 0
  const turn = () => {
    if (!compiled || !search) return
    const before = performance.now()
    search = advanceSearch(compiled, search, steps)
    const took = performance.now() - before
    steps = Math.max(64, Math.min(200_000, Math.round((steps * pace.slice) / Math.max(took, 0.5))))
    const now = performance.now()
    if (search.done || now - reportedAt > REPORT) {
      reportedAt = now
      tell({ search, resting: search.done })
    }
    timer = search.done ? undefined : setTimeout(turn, pace.pause)
  }
  return (input) => {
    clearTimeout(timer)
    if (input.kind === "start") {
      compiled = compileTables(input.problem)
      search = input.search
    }
    if (input.kind === "pause") {
      if (search) tell({ search, resting: true })
      return
    }
    turn()
  }
}
