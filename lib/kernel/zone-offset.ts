const QUARTER = 15 * 60_000
const KEPT = 20_000
const clocks = new Map<string, Intl.DateTimeFormat>()
/** Offsets by zone and quarter. */
const known = new Map<string, Map<number, number>>()

function clockOf(zone: string): Intl.DateTimeFormat {
  const found = clocks.get(zone)
  if (found) return found
  const part = "2-digit"
  const clock = new Intl.DateTimeFormat("en-US", {
    timeZone: zone,
    hourCycle: "h23",
    year: "numeric",
    month: part,
    day: part,
    hour: part,
    minute: part,
    second: part,
  })
  clocks.set(zone, clock)
  return clock
}

/**
 * Milliseconds a zone is ahead of UTC at an instant (milliseconds). Computed from the wall clock, because Chromium
 * before 95 lacks the `longOffset` format that date libraries use. Cached per quarter of an hour: offsets change at no
 * finer step.
 */
export function offsetOf(instant: number, zone: string): number {
  if (Number.isNaN(instant)) return Number.NaN
  const quarter = Math.floor(instant / QUARTER)
  let ofZone = known.get(zone)
  if (!ofZone) {
    ofZone = new Map()
    known.set(zone, ofZone)
  }
  const found = ofZone.get(quarter)
  if (found !== undefined) return found
  const start = quarter * QUARTER
  const parts = new Map(
    clockOf(zone)
      .formatToParts(start)
      .map(({ type, value }) => [type, Number(value)]),
  )
  const part = (type: Intl.DateTimeFormatPartTypes): number => parts.get(type) ?? 0
  const wall = Date.UTC(part("year"), part("month") - 1, part("day"), part("hour"), part("minute"), part("second"))
  if (ofZone.size >= KEPT) ofZone.clear()
  ofZone.set(quarter, wall - start)
  return wall - start
}

/** A date whose UTC fields show the wall clock of the zone at this instant. */
export const wallClock = (instant: Date, zone: string): Date =>
  new Date(instant.getTime() + offsetOf(instant.getTime(), zone))

const DAY_MS = 86_400_000

/**
 * The instants at which a zone's clocks show `wall` (milliseconds, read as UTC), earliest first. There is none when the clocks
 * skip that time, and there are two when they repeat it.
 */
export function instantsAt(wall: number, zone: string): number[] {
  const before = offsetOf(wall - DAY_MS, zone)
  const after = offsetOf(wall + DAY_MS, zone)
  if (before === after) return [wall - before]
  return [wall - before, wall - after].filter((instant) => instant + offsetOf(instant, zone) === wall)
}

/** One instant for any wall time, as in RFC 5545 §3.3.5: the first of a repeated time, and the earlier offset for a skipped one. */
export const fromWallClock = (wall: number, zone: string): number =>
  instantsAt(wall, zone)[0] ?? wall - offsetOf(wall - DAY_MS, zone)
