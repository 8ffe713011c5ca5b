import type { Interval } from "@/lib/kernel/interval"

/** The time that is planned, and the distance at which one person's shifts would follow each other if all were even (minutes). */
type Rhythm = Interval & { readonly usual: number }

/** 0 at the usual distance. Half of it weighs as much as twice it. */
const offBy = (distance: number, { usual }: Rhythm): number => 4 * (distance / usual + usual / distance - 2)

/** Of the wait between two starts. Where one is infinite there is no shift, and only a long wait from that end of the period counts. */
function unevenness(before: number, next: number, rhythm: Rhythm): number {
  if (Number.isFinite(next - before)) return offBy(Math.max(60, next - before), rhythm)
  const wait = (Number.isFinite(next) ? next : rhythm.to) - (Number.isFinite(before) ? before : rhythm.from)
  return wait > rhythm.usual ? offBy(wait, rhythm) : 0
}

/** How much more uneven somebody's shifts become with one that begins at `start`, when that at `without` is not among them. */
export function unevennessWith(
  starts: readonly number[],
  start: number,
  without: number | undefined,
  rhythm: Rhythm,
): number {
  let before = Number.NEGATIVE_INFINITY
  let next = Number.POSITIVE_INFINITY
  for (const other of starts) {
    if (other === without) continue
    if (other < start) before = Math.max(before, other)
    else next = Math.min(next, other)
  }
  return unevenness(before, start, rhythm) + unevenness(start, next, rhythm) - unevenness(before, next, rhythm)
}
