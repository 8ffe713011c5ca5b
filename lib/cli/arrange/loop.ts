import { search } from "@/lib/schedule/arrangement/rules/search"
import type { Arranged, Problem } from "@/lib/schedule/arrangement/schema"

/** `seconds`: for preparing and searching together. */
export type LoopInput = { problem: Problem; seed: number; seconds: number }
/** `best` is sent when the plan has improved, a few times per second; `done` at the end. */
export type LoopNews = { arranged: Arranged; steps: number; elapsedMs: number; done: boolean }

const SLICE_MS = 20
const REPORT_MS = 250
/** The share of the time after which the first plan is finished in haste. */
const FIRST_PLAN = 0.6

/** Searches for some seconds, or until `stopped`. The result depends only on the number of steps. */
export function searchLoop(
  { problem, seed, seconds }: LoopInput,
  stopped: () => boolean,
  tell: (news: LoopNews) => void,
): Arranged {
  const begun = performance.now()
  const run = search(problem, {
    seed,
    isLate: () => stopped() || performance.now() - begun > seconds * 1000 * FIRST_PLAN,
  })
  const prepared = performance.now()
  const left = Math.max(SLICE_MS, seconds * 1000 - (prepared - begun))
  let reportedAt = prepared
  let slice = 100
  let untold = false
  for (;;) {
    const before = performance.now()
    const progress = (before - prepared) / left
    if (progress >= 1 || stopped() || run.done) break
    untold = run.advance(slice, progress) || untold
    const now = performance.now()
    slice = Math.max(16, Math.min(200_000, Math.round((slice * SLICE_MS) / Math.max(now - before, 0.5))))
    if (!untold || now - reportedAt < REPORT_MS) continue
    untold = false
    tell({ arranged: run.best(), steps: run.steps, elapsedMs: now - begun, done: false })
    // Scoring a large plan takes long, and may take a tenth of the time at most.
    reportedAt = now + 10 * (performance.now() - now)
  }
  const arranged = run.best()
  tell({ arranged, steps: run.steps, elapsedMs: performance.now() - begun, done: true })
  return arranged
}
