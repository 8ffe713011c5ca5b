import { fromMinutes, type Interval, toMinutes } from "@/lib/kernel/interval"
import { dayOf, type Zone } from "@/lib/kernel/zoned"

/**
 * The minutes of waiting that a trip is charged for: its recorded length less the driving that was planned. The plan holds where the
 * times cannot be the trip's: they leave less than half of the driving, or the return was entered on a later day.
 */
export function minutesWaited(
  trip: Interval,
  planned: number,
  record: Readonly<{ outAt: Date; inAt: Date | null }> | undefined,
  zone: Zone,
): number {
  if (planned === 0 || !record?.inAt) return planned
  const driving = trip.to - trip.from - planned
  const length = toMinutes(record.inAt) - toMinutes(record.outAt)
  const isCredible = length > driving / 2 && dayOf(record.inAt, zone) <= dayOf(fromMinutes(trip.to), zone)
  return isCredible ? Math.max(0, length - driving) : planned
}
