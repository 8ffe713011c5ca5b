import { fromMinutes } from "@/lib/kernel/interval"
import { listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { isSame } from "@/lib/kernel/same"
import { dayAndTime } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { plainTrip, rideChanges } from "../rules/effects"
import { ridersOn } from "../rules/judge"
import type { CarRequest } from "../schema/request"
import { type CarPlan, NO_CHANGE, type PlannedTrip } from "../schema/trip"
import { rideLine, tellAboutCars } from "./tell"
import { renewHolds } from "./write"

/** `earlier`: the trips before the change. `untold`: persons who get no message. */
type OtherRiders = {
  readonly before: CarRequest
  readonly after: CarRequest
  readonly earlier: readonly PlannedTrip[]
  readonly untold: readonly string[]
}

/**
 * Tells those who get on or off a ride that has a car, and holds their time. Its drivers are told too, unless their trip has changed,
 * because the message about that names the riders. Returns the names of those whom no message reaches.
 */
export async function changeRiders(
  tx: Tx,
  plan: CarPlan,
  { before, after, earlier, untold }: OtherRiders,
): Promise<string[]> {
  const trips = plan.trips.filter(
    ({ state, stops }) => state !== "DONE" && stops.some(({ requestId }) => requestId === after.id),
  )
  for (const trip of trips) await renewHolds(tx, plan, trip)
  const seats = rideChanges({ ...plan, trips: [] }, { ...NO_CHANGE, put: trips }).filter(
    ({ requestId, after: seat }) => requestId === after.id && seat && seat.dropOff.at > plan.now,
  )
  const riderIds = [...before.riderIds, ...after.riderIds].filter(
    (id) => before.riderIds.includes(id) !== after.riderIds.includes(id),
  )
  if (seats.length === 0 || riderIds.length === 0) return []
  const unchanged = trips.filter(
    (trip) => trip.to > plan.now && earlier.some((old) => isSame(plainTrip(old), plainTrip(trip))),
  )
  const driverOf = ({ driverId }: PlannedTrip): string | undefined =>
    plan.drivers.find(({ id }) => id === driverId)?.personId
  const lines = (locale: Locale, personId: string): string[] => [
    ...(riderIds.includes(personId) ? seats : []).map((seat) =>
      rideLine(plan, after.riderIds.includes(personId) ? seat : { ...seat, before: seat.after, after: null }, locale),
    ),
    ...unchanged
      .filter((trip) => driverOf(trip) === personId)
      .map((trip) =>
        wordsFor(locale, "cars")("mail.otherRiders", {
          when: dayAndTime(fromMinutes(trip.from), plan.zone, locale),
          who: listed(ridersOn(plan, trip), locale),
        }),
      ),
  ]
  const driverIds = unchanged.map(driverOf).filter((id) => id !== undefined)
  const personIds = [...new Set([...riderIds, ...driverIds])].filter((id) => !untold.includes(id))
  return tellAboutCars(tx, { personIds, lines }, fromMinutes(plan.now))
}
