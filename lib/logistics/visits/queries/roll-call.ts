import type { ServedRequest } from "@/lib/cars/cars/queries/requests"
import type { EventHead } from "@/lib/core/events/schema"
import { officeLocale } from "@/lib/kernel/office-profile"
import type { LeaderView } from "@/lib/logistics/buses/schema"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { bookedDrives, departuresOf, departuresOfCars, rollCallMarks } from "../rules/roll-call"
import type { Visit } from "../schema"

/** The departures of an inspection with their marks, earliest first. Callers check permissions. */
export async function calledDepartures(
  { id: eventId, zone }: EventHead,
  visit: Visit,
  requests: readonly ServedRequest[],
): Promise<LeaderView["rides"]> {
  const [stops, own] = await Promise.all([
    db().visitStop.findMany({ where: { eventId }, select: { id: true, rollCall: true } }),
    db().visit.findUnique({ where: { eventId }, select: { rollCall: true } }),
  ])
  const ofStops = new Map(stops.map(({ id, rollCall }) => [id, rollCallMarks.parse(rollCall)]))
  const ofCars = rollCallMarks.parse(own?.rollCall ?? {})
  const home = wordsFor(officeLocale(), "visits")("rollCall.home")
  return [...departuresOf(visit.stops, zone, home, bookedDrives(requests)), ...departuresOfCars(visit, zone, requests)]
    .sort((a, b) => a.from - b.from)
    .map((ride) => {
      const marks = Object.entries(ofStops.get(ride.runId)?.[ride.leg] ?? ofCars[ride.key] ?? {})
      return { ...ride, marks: Object.fromEntries(marks.map(([id, { mark }]) => [id, mark])) }
    })
}
