import type { z } from "zod"
import { mayDispatch } from "@/lib/cars/cars/policy"
import { releaseVehicle } from "@/lib/cars/cars/store/holds"
import { writeAudit } from "@/lib/core/audit/store"
import { TRIP } from "@/lib/core/holds/schema"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import type { Actor } from "@/lib/kernel/actor"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { instantOfField, type Zone } from "@/lib/kernel/zoned"
import { findPayer, payersFor } from "../queries/payers"
import { sheetOf } from "../queries/sheets"
import { readingsKey } from "../rules/readings"
import { tripSeen } from "../rules/sheet"
import { type Payer, payerKey } from "../schema/money"
import type { answerInput, Measures, RecordValues, recordInput, TripSheet, withdrawInput } from "../schema/register"
import { changeTrip, removeRecord, storeRecord, tripSubject } from "./change-trip"
import { withAccounts } from "./lock"
import type { Writing } from "./post"

type RecordInput = z.output<typeof recordInput>

/** Runs `work` for the dispatcher on a trip that is still as the form showed it. Refusals: not_allowed, register_no_trip, register_stale. */
const withTrip = <T>(
  actor: Actor,
  { tripId, seen }: { tripId: string; seen: string },
  now: Date,
  work: (writing: Writing, trip: TripSheet) => Promise<Outcome<T>>,
): Promise<Outcome<T>> =>
  withAccounts<T>(actor, mayDispatch, async (tx) => {
    const trip = await sheetOf(tx, tripId)
    if (!trip) return refuse({ code: "register_no_trip" })
    return tripSeen(trip) === seen ? work({ tx, actor, now }, trip) : refuse({ code: "register_stale" })
  })

/** The readings or else the stated distance of a form, with its amounts. */
export function measured({
  outKm,
  inKm,
  kilometres,
  statedFen,
  extraFen,
}: Measures): Outcome<Omit<RecordValues, "outAt" | "inAt">> {
  const hasReadings = outKm !== null || inKm !== null
  if (!hasReadings && kilometres === undefined) return refuse({ code: "reading_missing", input: "outKm" })
  if (hasReadings && kilometres !== undefined) return refuse({ code: "reading_and_distance", input: "kilometres" })
  const statedMetres = kilometres === undefined ? null : Math.round(kilometres * 1000)
  return accept({ outKm, inKm, statedMetres, statedFen, extraFen: extraFen ?? 0 })
}

function valuesOf(trip: TripSheet, input: RecordInput, zone: Zone, now: Date): Outcome<RecordValues> {
  const measures = measured(input)
  if (!measures.ok) return measures
  const instant = (typed: string, stored: Date | null | undefined, planned: number): Date | null => {
    if (typed === "") return stored ?? new Date(Math.min(+fromMinutes(planned), +now))
    const given = instantOfField(typed, zone)
    return given && stored && toMinutes(given) === toMinutes(stored) ? stored : given
  }
  const outAt = instant(input.outAt, trip.record?.outAt, trip.from)
  if (!outAt || outAt > now) return refuse({ code: "register_time_ahead", input: "outAt" })
  if (input.inKm === null && input.kilometres === undefined) return accept({ ...measures.value, outAt, inAt: null })
  const inAt = instant(input.inAt, trip.record?.inAt, trip.to)
  if (!inAt || inAt > now) return refuse({ code: "register_time_ahead", input: "inAt" })
  if (toMinutes(inAt) < toMinutes(outAt) && input.inAt !== "")
    return refuse({ code: "register_in_first", input: "inAt" })
  return accept({ ...measures.value, outAt, inAt: new Date(Math.max(+inAt, +outAt)) })
}

/** The columns of a request that name its payer. */
export const requestPayer = ({ kind, id }: Payer) => ({
  payerIsOpen: false,
  payerPersonId: kind === "person" ? id : null,
  payerUnitId: kind === "unit" ? id : null,
  payerEventId: kind === "event" ? id : null,
})

/** Corrects who drove which vehicle, and for whom. */
async function correctParties({ tx, actor }: Writing, trip: TripSheet, input: RecordInput): Promise<Outcome<null>> {
  const vehicleId = input.vehicleId || trip.vehicle.id
  const driverId = input.driverId || (trip.driver?.id ?? null)
  if (vehicleId !== trip.vehicle.id || driverId !== (trip.driver?.id ?? null)) {
    if ((await tx.vehicle.count({ where: { id: vehicleId } })) === 0) return refuse({ code: "no_such_vehicle" })
    if (driverId && (await tx.driver.count({ where: { id: driverId } })) === 0)
      return refuse({ code: "no_such_driver" })
    await tx.trip.update({ where: { id: trip.id }, data: { vehicleId, driverId, revision: { increment: 1 } } })
    await releaseVehicle(tx, TRIP, [trip.id])
  }
  for (const { requestId, purpose, payer } of input.rides) {
    const ride = trip.rides.find((known) => known.requestId === requestId)
    if (!ride) return refuse({ code: "register_stale" })
    const isSamePayer = payerKey(payer) === payerKey(ride.payer)
    if (isSamePayer && purpose === ride.purpose) continue
    if (!isSamePayer && !findPayer(await payersFor(actor, tx), payer)) return refuse({ code: "account_no_payer" })
    await tx.carRequest.update({
      where: { id: requestId },
      data: { ...requestPayer(payer), purpose, revision: { increment: 1 } },
    })
  }
  return accept(null)
}

async function keepAnswer({ tx }: Writing, trip: TripSheet, answer: string): Promise<void> {
  if (!trip.record) return
  const answeredFor = readingsKey({ ...trip, ...trip.record })
  await tx.tripRecord.update({ where: { tripId: trip.id }, data: { answer, answeredFor } })
}

/** Refuses with the first doubt about readings that were just typed, unless they come with an answer. */
export async function queryDoubts(writing: Writing, trip: TripSheet, answer: string): Promise<Outcome<null>> {
  const [doubt] = trip.doubts
  if (doubt && answer === "") return refuse(doubt)
  if (doubt) await keepAnswer(writing, trip, answer)
  return accept(null)
}

/** The dispatcher enters a trip's readings, or corrects a finished trip. */
export const recordTrip = (actor: Actor, input: RecordInput, now: Date): Promise<Outcome<null>> =>
  withTrip<null>(actor, input, now, async (writing, trip) => {
    const values = valuesOf(trip, input, (await officeSettingsOf(writing.tx)).zone, now)
    if (!values.ok) return values
    const changed = await changeTrip(writing, trip, input.reason, async () => {
      const corrected = trip.state === "DONE" ? await correctParties(writing, trip, input) : accept(null)
      return corrected.ok ? storeRecord(writing, trip, values.value) : corrected
    })
    if (!changed.ok) return changed
    const isRetyped = input.outKm !== trip.record?.outKm || input.inKm !== trip.record?.inKm
    return isRetyped || input.answer !== "" ? queryDoubts(writing, changed.value, input.answer) : accept(null)
  })

/** Says why the doubtful readings of a trip are right. */
export const answerDoubts = (actor: Actor, input: z.output<typeof answerInput>, now: Date): Promise<Outcome<null>> =>
  withTrip<null>(actor, input, now, async (writing, trip) => {
    if (trip.doubts.length === 0) return refuse({ code: "register_stale" })
    await keepAnswer(writing, trip, input.answer)
    await writeAudit(writing.tx, actor, {
      action: "car_register.answer",
      subject: tripSubject(trip),
      after: { reason: input.answer },
    })
    return accept(null)
  })

/** Takes back what was recorded of a trip, with its costs. */
export const withdrawRecord = (
  actor: Actor,
  input: z.output<typeof withdrawInput>,
  now: Date,
): Promise<Outcome<null>> =>
  withTrip<null>(actor, input, now, async (writing, trip) => {
    if (!trip.record) return refuse({ code: "register_stale" })
    const changed = await changeTrip(writing, trip, input.reason, () => removeRecord(writing, trip))
    return changed.ok ? accept(null) : changed
  })
