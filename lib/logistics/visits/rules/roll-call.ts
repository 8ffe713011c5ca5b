import { z } from "zod"
import { isLive, legsOf } from "@/lib/cars/cars/rules/rides"
import type { CarRequest, Leg } from "@/lib/cars/cars/schema/request"
import { groupedBy } from "@/lib/kernel/grouped"
import { fromMinutes } from "@/lib/kernel/interval"
import type { Erased } from "@/lib/kernel/tables/erased"
import { dayOf, type Zone } from "@/lib/kernel/zoned"
import { BOARDING_MARKS, type LeaderView } from "@/lib/logistics/buses/schema"
import type { VisitStop } from "../schema"

/** The newest mark of each rider, by leg and by their place on the list. `at` is in milliseconds. */
export const rollCallMarks = z.record(
  z.string(),
  z.record(z.string(), z.object({ mark: z.enum(BOARDING_MARKS), at: z.int().min(-8.64e15).max(8.64e15), nonce: z.string() })),
)

/** Stored marks without those of some riders. The same value is returned when they have none. */
export function marksWithout(stored: unknown, { ids }: Pick<Erased, "ids">): unknown {
  const legs = Object.entries(rollCallMarks.parse(stored))
  if (!legs.some(([, marks]) => Object.keys(marks).some((id) => ids.has(id)))) return stored
  return Object.fromEntries(
    legs.map(([leg, marks]) => [leg, Object.fromEntries(Object.entries(marks).filter(([id]) => !ids.has(id)))]),
  )
}

type Departure = Omit<LeaderView["rides"][number], "marks">

/** One way of a car that is booked for a visit. `at` is in minutes since the epoch. */
type Drive = { readonly at: number; readonly start: string; readonly end: string }

type Booked = CarRequest &
  Readonly<{ fromName: string; toName: string; rides: readonly Readonly<{ leg: Leg; pickUpAt: number }>[] }>

/** The ways of these requests, earliest first: at the times of their cars, or as asked while they have none. */
export const bookedDrives = (requests: readonly Booked[]): Drive[] =>
  requests
    .filter(isLive)
    .flatMap((request) =>
      legsOf(request).map((leg): Drive => {
        const { at, backAt, fromName, toName, rides } = request
        const driven = rides.find((ride) => ride.leg === leg)?.pickUpAt
        return leg === "OUT"
          ? { at: driven ?? at, start: fromName, end: toName }
          : { at: driven ?? backAt ?? at, start: toName, end: fromName }
      }),
    )
    .sort((a, b) => a.at - b.at)

/**
 * The departures of an inspection's bus: to each place of a day's programme, and back from its last. Everybody who takes part on that
 * day is called each time, so that nobody is left behind at a place. A booked car gives a departure its time, and the day
 * the places at which it begins and ends. Without one, `home` names those.
 */
export function departuresOf(
  stops: readonly VisitStop[],
  zone: Zone,
  home: string,
  drives: readonly Drive[],
): Departure[] {
  return [...groupedBy(stops, ({ from }) => dayOf(fromMinutes(from), zone))].flatMap(([date, day]) => {
    const booked = drives.filter(({ at }) => dayOf(fromMinutes(at), zone) === date)
    const riders = [...new Set(day.flatMap(({ attendees }) => attendees.map(({ id }) => id)))]
    const placeOf = (stop?: VisitStop): string => (stop ? stop.place || stop.title : home)
    const ofStop = ({ id, title }: VisitStop, leg: Departure["leg"]) => {
      return { key: `${id} ${leg}`, runId: id, leg, title, riders }
    }
    return day.flatMap((stop, at): Departure[] => {
      const before = day[at - 1]
      const there = booked.find((drive) => drive.at <= stop.from && (!before || drive.at > before.from))
      const away = booked.find((drive) => drive.at > stop.from)
      const from = there?.at ?? Math.min(before?.to ?? stop.from, stop.from)
      const out = { from, to: stop.from, start: there && !before ? there.start : placeOf(before) }
      const back = { from: away?.at ?? stop.to, to: away?.at ?? stop.to, start: placeOf(stop), end: away?.end ?? home }
      return [
        ...(out.start === placeOf(stop) ? [] : [{ ...ofStop(stop, "out"), ...out, end: placeOf(stop) }]),
        ...(stop === day.at(-1) ? [{ ...ofStop(stop, "back"), ...back }] : []),
      ]
    })
  })
}
