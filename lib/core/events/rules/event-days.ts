import { toMinutes } from "@/lib/kernel/interval"
import { dayAfter, daysBetween } from "@/lib/kernel/when/days"
import { instantOf, type Zone } from "@/lib/kernel/zoned"

/**
 * One day from local midnight to the next, in minutes since the epoch. A day with a clock change has 1380 or 1500
 * minutes.
 */
export type EventDay = { iso: string; from: number; to: number }

const MOST_DAYS = 60

/** The days of an event in its zone, in order. Other days can be added, e.g. for a meeting held before the event. */
export function eventDays(
  event: { startsOn: string; endsOn: string; zone: Zone },
  others: readonly string[] = [],
): EventDay[] {
  const days = new Set(others)
  const count = daysBetween(event.startsOn, event.endsOn) + 1
  for (let nth = 0; nth < count && days.size < MOST_DAYS; nth += 1) days.add(dayAfter(event.startsOn, nth))
  return [...days].sort().flatMap((iso) => {
    const from = instantOf(iso, "00:00", event.zone)
    const to = instantOf(iso, "24:00", event.zone)
    return from && to ? [{ iso, from: toMinutes(from), to: toMinutes(to) }] : []
  })
}
