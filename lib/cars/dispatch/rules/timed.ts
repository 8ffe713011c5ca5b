import type { Search } from "./search/search"

/** The time of a search in milliseconds, by the caller's clock. */
export type TimeLimit = { readonly clock: () => number; readonly begun: number; readonly ends: number }

/** Milliseconds between two looks at the clock. */
const GLANCE = 2

/** Searches until the clock shows `pause`, or the time is over. Returns the share of the time that is spent, 1 at the end. */
export function searchUntil(search: Search, { clock, begun, ends }: TimeLimit, pause: number = ends): number {
  const progressAt = (now: number): number => (search.done || now >= ends ? 1 : (now - begun) / (ends - begun))
  let steps = 1
  let now = clock()
  while (now < pause && progressAt(now) < 1) {
    const before = now
    search.advance(search.hasPlan ? steps : 1, progressAt(now))
    now = clock()
    steps = search.hasPlan && now - before < GLANCE ? Math.min(2 * steps, 1024) : Math.ceil(steps / 2)
  }
  return progressAt(now)
}
