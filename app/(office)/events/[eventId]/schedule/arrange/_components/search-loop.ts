import { descend } from "@/lib/schedule/arrangement/rules/descend"
import { repair } from "@/lib/schedule/arrangement/rules/fewest/repair"
import { conflictOf } from "@/lib/schedule/arrangement/rules/impossible/stuck"
import { type Search, search } from "@/lib/schedule/arrangement/rules/search"
import type { ArrangeInput, ArrangeNews } from "./types"

/** Milliseconds of one slice, and of the pause in between. Short on the page, which must stay responsive. */
type Pace = { slice: number; pause: number }
const REPORT = 200
/** The effort to find meetings that cannot be placed together, when no plan without conflicts was found. */
const LOOK = { steps: 4000, rounds: 25 }
const FIRST_STEPS = 256
const MOST_STEPS = 500_000

/**
 * Repairs the plan with as few changes as possible, if that is asked for and possible. Else finds a first plan at once, then searches in slices until the time is over or it is stopped, and reports the best
 * plan regularly. Runs in a worker, or on the page where workers are not available.
 */
export function searchLoop(tell: (news: ArrangeNews) => void, pace: Pace): (input: ArrangeInput) => void {
  let timer: ReturnType<typeof setTimeout> | undefined
  let finish: (() => void) | null = null

  const start = ({ problem, seed, seconds, from, repairs }: ArrangeInput & { kind: "start" }) => {
    const begun = performance.now()
    const repaired = repairs && repair(repairs)
    if (repaired?.ok) {
      tell({ kind: "repaired", moves: repaired.moves, elapsedMs: performance.now() - begun })
      return
    }
    const run: Search = search(problem, { seed, from })
    let steps = FIRST_STEPS
    let reportedAt = 0
    let fresh = true
    const say = (done: boolean) => {
      reportedAt = performance.now()
      fresh = false
      const arranged = done ? descend(problem, run.best().assignments) : run.best()
      // Conflicts among meetings that may not move are not reported.
      const conflict = done ? conflictOf(problem, arranged, LOOK) : null
      if (conflict?.meetings.some((m) => !problem.real?.pinned[m])) tell({ kind: "impossible", conflict, arranged })
      tell({ kind: "best", arranged, steps: run.steps, elapsedMs: reportedAt - begun, done })
    }
    const turn = () => {
      const before = performance.now()
      const progress = Math.min(1, (before - begun) / (seconds * 1000))
      if (run.done || progress >= 1) {
        finish = null
        say(true)
        return
      }
      if (run.advance(steps, progress)) fresh = true
      const now = performance.now()
      steps = Math.max(16, Math.min(MOST_STEPS, Math.round((steps * pace.slice) / Math.max(now - before, 0.5))))
      if (fresh || now - reportedAt > 4 * REPORT) if (now - reportedAt > REPORT) say(false)
      timer = setTimeout(turn, pace.pause)
    }
    finish = () => say(true)
    say(false)
    timer = setTimeout(turn, pace.pause)
  }

  return (input) => {
    clearTimeout(timer)
    if (input.kind === "start") start(input)
    else {
      finish?.()
      finish = null
    }
  }
}
