import { fromMinutes, type Interval, overlaps, uncovered } from "@/lib/kernel/interval"
import { dayAfter } from "@/lib/kernel/when/days"
import { dayOf } from "@/lib/kernel/zoned"
import { ridesOf, runTime } from "@/lib/logistics/buses/rules/shuttles"
import type { BusFacts, Shuttle } from "@/lib/logistics/buses/schema"
import { sleepsOn } from "@/lib/logistics/lodging/rules/nights"
import type { Lodging } from "@/lib/logistics/lodging/schema"
import { mealAt } from "./days"

/** Whoever has less of a sitting than this gets a packed meal (minutes). */
export const TIME_TO_EAT = 15
/** From a station to the table (minutes). */
const FROM_STATION = 45

/** Those who have or need a bed: for breakfast in the night before, for supper in the night after, for lunch in either. */
export function lodgedAt(sitting: Interval, { needs, stays }: Lodging, zone: string): Set<string> {
  const day = dayOf(fromMinutes(sitting.from), zone)
  const meal = mealAt(sitting, zone)
  const nights = [...(meal !== "supper" ? [dayAfter(day, -1)] : []), ...(meal !== "breakfast" ? [day] : [])]
  const staying = [...needs, ...stays].filter((stay) => nights.some((night) => sleepsOn(stay, night)))
  return new Set(staying.map(({ participationId }) => participationId))
}

export const notArrivedAt = ({ to }: Interval, { arrivals }: BusFacts): Set<string> =>
  new Set(arrivals.filter(({ at }) => at >= to).map(({ participationId }) => participationId))

const leavesNoTime = (sitting: Interval, busy: readonly Interval[]): boolean =>
  busy.some((span) => overlaps(span, sitting)) &&
  uncovered(sitting, busy).every(({ from, to }) => to - from < TIME_TO_EAT)

/**
 * Who cannot come to a sitting because they are on their way from a station, on a bus, or with it at another venue. A sitting whose
 * place names the venue is held there.
 */
export function onTheRoadAt(
  sitting: Interval & { readonly place: string; readonly meetingId: string | null },
  { shuttles, arrivals }: BusFacts,
): { people: Set<string>; busIds: Set<string> } {
  const underWay = shuttles.filter(({ meeting, runs }) => runs.some((run) => overlaps(runTime(run, meeting), sitting)))
  const away = underWay.flatMap((shuttle) => {
    const isThere = sitting.place.includes(shuttle.venue) || shuttle.meeting.id === sitting.meetingId
    const rides = ridesOf([shuttle])
    return shuttle.runs.filter((run) =>
      leavesNoTime(sitting, isThere ? rides.filter((ride) => ride.run === run) : [runTime(run, shuttle.meeting)]),
    )
  })
  const coming = arrivals.filter(({ at }) => leavesNoTime(sitting, [{ from: 0, to: at + FROM_STATION }]))
  return {
    people: new Set([...away.flatMap(({ riders }) => riders), ...coming.map(({ participationId }) => participationId)]),
    busIds: new Set(away.map(({ busId }) => busId)),
  }
}

/** The drivers of the buses that run on the day of a sitting, and those of them who are on the road. */
export function busDriversAt(
  sitting: Interval,
  shuttles: readonly Shuttle[],
  onTheRoad: ReadonlySet<string>,
  zone: string,
) {
  const day = dayOf(fromMinutes(sitting.from), zone)
  const ofDay = shuttles.filter(({ meeting }) => dayOf(fromMinutes(meeting.from), zone) === day)
  const busIds = [...new Set(ofDay.flatMap(({ runs }) => runs.map(({ busId }) => busId)))]
  return { all: busIds.length, packed: busIds.filter((id) => onTheRoad.has(id)).length }
}
