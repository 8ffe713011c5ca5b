import type { Interval } from "@/lib/kernel/interval"
import type { Finding } from "../schema"

/**
 * When more meetings than this need one room or one person at once, they are a crowd, and one finding names them all. Pair by pair, a
 * thousand meetings would be half a million findings.
 */
export const MOST_AT_ONCE = 20

export const isCrowd = (finding: Finding): boolean => "crowd" in finding

function isCrowded(run: readonly Interval[]): boolean {
  if (run.length <= MOST_AT_ONCE) return false
  const ends = Float64Array.from(run, ({ to }) => to).sort()
  return run.some(({ from }, at) => at >= MOST_AT_ONCE && (ends[at - MOST_AT_ONCE] ?? from) > from)
}

/** The crowds in a list that is sorted by start: chains of overlapping entries in which too many are open at some moment. */
export function crowdsIn<T extends Interval>(sorted: readonly T[]): T[][] {
  const crowds: T[][] = []
  let first = 0
  let reach = Number.NEGATIVE_INFINITY
  for (let at = 0; at <= sorted.length; at += 1) {
    const entry = sorted[at]
    if (!entry || entry.from >= reach) {
      const run = at - first > MOST_AT_ONCE ? sorted.slice(first, at) : []
      if (isCrowded(run)) crowds.push(run)
      first = at
    }
    reach = Math.max(reach, entry?.to ?? reach)
  }
  return crowds
}

/** Enough pairs to name every entry of a crowd that clashes: each with the last one before it that overlaps it and `clashes`. */
export function linksOf<T extends Interval>(crowd: readonly T[], clashes: (a: T, b: T) => boolean): [T, T][] {
  const links: [T, T][] = []
  const open: T[] = []
  for (const entry of crowd) {
    while ((open.at(-1)?.to ?? Number.POSITIVE_INFINITY) <= entry.from) open.pop()
    const other = open.findLast((earlier) => earlier.to > entry.from && clashes(earlier, entry))
    if (other) links.push([other, entry])
    open.push(entry)
  }
  return links
}

/** From the first overlap of these pairs to the end of the last. */
export const spanOf = (links: readonly (readonly [Interval, Interval])[]): Interval => ({
  from: links.reduce((first, [a, b]) => Math.min(first, Math.max(a.from, b.from)), Number.POSITIVE_INFINITY),
  to: links.reduce((last, [a, b]) => Math.max(last, Math.min(a.to, b.to)), Number.NEGATIVE_INFINITY),
})
