import { fromMinutes, type Interval, toMinutes } from "@/lib/kernel/interval"
import { dayOf, type Zone } from "@/lib/kernel/zoned"
import type { RecordTime, RecordValues } from "../schema/register"

/** So many minutes after its planned time a tap is still believed, and so many after midnight a night still belongs to its day. */
const LEEWAY = 240

/** What a driver's phone has sent, with the moment of the tap. */
type Tap = Readonly<{ kind: string; at: Date }>

/** A departure that is tapped long after its time was not tapped on leaving. */
export const isLateOut = ({ from }: Interval, at: Date): boolean => toMinutes(at) > from + LEEWAY

/** An errand may take hours longer. Its return is late only on a later day, or where the departure was filled in afterwards too. */
export function isLateIn({ to }: Interval, at: Date, lacksOut: boolean, zone: Zone): boolean {
  const earlier = toMinutes(at) - LEEWAY
  return earlier > to && (lacksOut || dayOf(fromMinutes(earlier), zone) > dayOf(fromMinutes(to), zone))
}

/** The times of a record that nobody has witnessed: after a late tap the plan stands in for them, until the dispatcher corrects them. */
export function untimedOf(
  trip: Interval,
  { outAt, inAt }: Pick<RecordValues, RecordTime>,
  taps: readonly Tap[],
  zone: Zone,
): RecordTime[] {
  const wasOutLate = taps.some(({ kind, at }) => kind === "out" && isLateOut(trip, at))
  const wasInLate = taps.some(({ kind, at }) => kind === "in" && isLateIn(trip, at, wasOutLate, zone))
  const untimed: RecordTime[] = wasOutLate && toMinutes(outAt) === trip.from ? ["outAt"] : []
  return wasInLate && inAt && toMinutes(inAt) === Math.max(trip.to, toMinutes(outAt)) ? [...untimed, "inAt"] : untimed
}
