import { db } from "@/lib/platform/db"

/** A finished trip. Gives what books a further amount of it on the event, as a record or its correction does. */
export async function chargedTrip(eventId: string, day: string): Promise<(fen: number) => Promise<unknown>> {
  const { id: vehicleId } = await db().vehicle.create({
    data: { name: eventId.slice(-8), seats: 6, kind: "SEDAN", licence: "C1" },
  })
  const times = { startsAt: new Date(`${day}T14:00+08:00`), endsAt: new Date(`${day}T17:00+08:00`) }
  const { id: tripId } = await db().trip.create({
    data: { ...times, vehicleId, year: 2027, metres: 40_000, state: "DONE" },
  })
  const entry = { kind: "TRIP", day, payerKind: "event", eventId, tripId, byName: "", at: times.endsAt }
  return (fen) => db().carEntry.create({ data: { ...entry, fen: -fen } })
}
