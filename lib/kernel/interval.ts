/** Half-open intervals `[from, to)` in whole minutes since the Unix epoch (UTC). */
export type Minutes = number
export type Interval = { readonly from: Minutes; readonly to: Minutes }

/** The interval, or null when it is empty or ends before it starts. */
export const interval = (from: Minutes, to: Minutes): Interval | null => (from < to ? { from, to } : null)

/** True when the intervals share at least one minute. Back-to-back intervals do not overlap. */
export const overlaps = (a: Interval, b: Interval): boolean => a.from < b.to && b.from < a.to

export const contains = (outer: Interval, inner: Interval): boolean => outer.from <= inner.from && inner.to <= outer.to

/** Converts an instant to minutes since the epoch, rounded down. */
export const toMinutes = (instant: Date): Minutes => Math.floor(instant.getTime() / 60_000)
export const fromMinutes = (minutes: Minutes): Date => new Date(minutes * 60_000)
/** `toMinutes` for an ISO 8601 instant that may be missing. */
export const minutesOrNull = (instant: string | null): Minutes | null =>
  instant === null ? null : toMinutes(new Date(instant))

/** An instant as JSON holds it: ISO 8601, or milliseconds since the epoch. */
export const dateOrNull = (instant: string | number | null): Date | null =>
  instant === null ? null : new Date(instant)

/** The parts of `whole` that none of `covers` covers, in order. */
export function uncovered(whole: Interval, covers: readonly Interval[]): Interval[] {
  const gaps: Interval[] = []
  let from = whole.from
  for (const cover of covers.filter((span) => overlaps(span, whole)).sort((a, b) => a.from - b.from)) {
    if (cover.from > from) gaps.push({ from, to: cover.from })
    from = Math.max(from, cover.to)
  }
  return from < whole.to ? [...gaps, { from, to: whole.to }] : gaps
}
