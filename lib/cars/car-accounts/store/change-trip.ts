import { planOf } from "@/lib/cars/cars/queries/plan"
import { holdVehicle, releaseVehicle } from "@/lib/cars/cars/store/holds"
import { noteSetOut } from "@/lib/cars/cars/store/tell"
import { markTrip } from "@/lib/cars/cars/store/trip-state"
import { renewHolds } from "@/lib/cars/cars/store/write"
import { writeAudit } from "@/lib/core/audit/store"
import { TRIP } from "@/lib/core/holds/schema"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { sheetOf } from "../queries/sheets"
import { mayBegin } from "../rules/phone"
import { impossibleReadings } from "../rules/readings"
import { changesBetween } from "../rules/sheet"
import type { RecordValues, TripChanges, TripSheet } from "../schema/register"
import { postTrips, type Writing } from "./post"

export const tripSubject = ({ id, ticket, day, vehicle }: TripSheet) => ({
  kind: "car_register",
  id,
  title: ticket || `${day} ${vehicle.name}`,
})

const AUDIT_NAMES: Readonly<Record<string, string>> = { km: "drivenKm", extra: "tripTolls", cost: "tripCost" }
const audited = (changes: TripChanges, side: "from" | "to") =>
  Object.fromEntries(
    changes
      .filter(({ field }) => field !== "state")
      .map((change) => [AUDIT_NAMES[change.field] ?? change.field, change[side]]),
  )

/**
 * Every change of a trip's record goes through here: `work` writes it, the accounts follow, and the audit log says what differs.
 * A finished trip needs a `reason`, and gets a correction. Returns the trip as it is afterwards.
 */
export async function changeTrip(
  writing: Writing,
  trip: TripSheet,
  reason: string,
  work: () => Promise<Outcome<unknown>>,
): Promise<Outcome<TripSheet>> {
  const { tx, actor, now } = writing
  const isFinished = trip.state === "DONE"
  if (isFinished && reason === "") return refuse({ code: "correction_reason", input: "reason" })
  const correction = isFinished
    ? await tx.tripCorrection.create({ data: { tripId: trip.id, reason, changes: [], byName: actor.name, at: now } })
    : null
  const written = await work()
  if (!written.ok) return written
  await postTrips(writing, { id: trip.id }, correction?.reason)
  const after = await sheetOf(tx, trip.id)
  if (!after) throw new Error(`The trip ${trip.id} is gone.`)
  const changes = changesBetween(trip, after, (await officeSettingsOf(tx)).zone)
  if (correction && changes.length === 0) return refuse({ code: "correction_empty" })
  if (correction) await tx.tripCorrection.update({ where: { id: correction.id }, data: { changes } })
  await writeAudit(tx, actor, {
    action: correction ? "car_register.correct" : "car_register.record",
    subject: tripSubject(trip),
    before: audited(changes, "from"),
    after: audited(changes, "to"),
  })
  return accept(after)
}

/** Stores a trip's record, which makes the trip under way or finished. Refusals: trip_cancelled, trip_not_yet, and impossible readings. */
export async function storeRecord({ tx, now }: Writing, trip: TripSheet, values: RecordValues): Promise<Outcome<null>> {
  if (trip.state === "CANCELLED") return refuse({ code: "trip_cancelled", ticket: trip.ticket })
  if (!mayBegin(trip.from, now, (await officeSettingsOf(tx)).zone))
    return refuse({ code: "trip_not_yet", day: trip.day })
  const impossible = impossibleReadings(values)
  if (impossible) return refuse(impossible)
  if (trip.state === "DONE" && values.inAt === null) return refuse({ code: "reading_in_missing", input: "inKm" })
  await tx.tripRecord.upsert({ where: { tripId: trip.id }, create: { tripId: trip.id, ...values }, update: values })
  const state = values.inAt ? "DONE" : "UNDER_WAY"
  if (state !== trip.state) await markTrip(tx, trip.id, state, values.inAt ?? values.outAt)
  if (trip.state === "PLANNED") await noteSetOut(tx, trip.id, values.outAt)
  return accept(null)
}

/**
 * Removes a trip's record. A dispatched trip is planned again, and refuses as `holdVehicle` when its time has been given to another
 * meanwhile. One that was entered afterwards is cancelled, and so is one that is out and has lost its riders.
 */
export async function removeRecord({ tx, now }: Writing, trip: TripSheet): Promise<Outcome<null>> {
  await tx.tripRecord.deleteMany({ where: { tripId: trip.id } })
  const isEmptied = trip.state === "UNDER_WAY" && trip.stops.length === 0
  if (isEmptied) await releaseVehicle(tx, TRIP, [trip.id])
  if (trip.ticket === "" || isEmptied) {
    await tx.trip.update({ where: { id: trip.id }, data: { state: "CANCELLED", revision: { increment: 1 } } })
    await tx.carRequest.updateMany({ where: { stops: { some: { tripId: trip.id } } }, data: { state: "CANCELLED" } })
    return accept(null)
  }
  if (trip.state === "CANCELLED") return accept(null)
  await markTrip(tx, trip.id, "PLANNED", now)
  if (trip.state !== "DONE") return accept(null)
  const { id: causeId, from, to } = trip
  const car = { vehicleId: trip.vehicle.id, driverId: trip.driver?.id ?? null }
  const free = await holdVehicle(tx, { ...car, cause: TRIP, causeId, from, to, title: trip.ticket, eventId: null })
  if (!free.ok) return free
  await renewHolds(tx, await planOf(tx, [trip], now), { ...trip, ...car })
  return accept(null)
}
