import type { z } from "zod"
import { mayDispatch } from "@/lib/cars/cars/policy"
import { personsWithAllowance } from "@/lib/cars/cars/queries/usual-payer"
import { placeNamed } from "@/lib/cars/cars/store/places"
import { writeAudit } from "@/lib/core/audit/store"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { joinablePersons } from "@/lib/core/people/queries/joinable"
import { inParts } from "@/lib/core/people/store/in-parts"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { daysLater, instantOf } from "@/lib/kernel/zoned"
import { newId } from "@/lib/platform/new-id"
import { findPayer, payersFor } from "../queries/payers"
import { sheetOf } from "../queries/sheets"
import { impossibleReadings } from "../rules/readings"
import { THE_OFFICE } from "../schema/money"
import { PAST_ORIGIN, type PastTrip, type pastTripInput } from "../schema/register"
import { tripSubject } from "./change-trip"
import { withAccounts } from "./lock"
import { postTrips, type Writing } from "./post"
import { measured, queryDoubts, requestPayer } from "./register"

/** One request for all riders and their payer; or, where the riders pay, one for each who does. The others ride with the first. */
function partiesOf({ riderIds, groupName, payer, sharerIds = riderIds }: PastTrip) {
  if (payer !== "riders" || sharerIds.length === 0)
    return [{ riderIds, groupName, payer: payer === "riders" ? THE_OFFICE : payer }]
  return sharerIds.map((id, at) => ({
    riderIds: at === 0 ? [id, ...riderIds.filter((other) => !sharerIds.includes(other))] : [id],
    groupName: at === 0 ? groupName : "",
    payer: { kind: "person" as const, id },
  }))
}

function rowsOf({ actor, now }: Writing, trip: PastTrip, fromId: string, toId: string) {
  const { vehicleId, driverId, record, purpose, originKey } = trip
  const tripId = newId()
  const startsAt = record.outAt
  const endsAt = new Date(Math.max(+(record.inAt ?? startsAt), +startsAt + 60_000))
  const parties = partiesOf(trip).map((party) => ({ ...party, requestId: newId() }))
  const stops = [
    ...parties.map(({ requestId }) => ({ requestId, kind: "PICK_UP", placeId: fromId, at: startsAt })),
    ...parties.map(({ requestId }) => ({ requestId, kind: "DROP_OFF", placeId: toId, at: endsAt })),
  ]
  const asked = {
    askedById: actorId(actor),
    askedByName: actor.name,
    createdAt: now,
    originKind: PAST_ORIGIN,
    originKey,
  }
  return {
    trip: {
      id: tripId,
      year: Number(trip.day.slice(0, 4)),
      vehicleId,
      driverId,
      startsAt,
      endsAt,
      metres: 0,
      state: "DONE",
    },
    record: { ...record, tripId },
    requests: parties.map(({ requestId, groupName, payer, riderIds }) => ({
      ...asked,
      ...requestPayer(payer),
      id: requestId,
      purpose,
      fromId,
      toId,
      groupName,
      groupCount: groupName !== "" || riderIds.length === 0 ? 1 : 0,
      shape: "ONE_WAY",
      at: startsAt,
      state: "APPROVED",
    })),
    riders: parties.flatMap(({ requestId, riderIds }) =>
      riderIds.map((personId, position) => ({ requestId, personId, position })),
    ),
    stops: stops.map((stop, position) => ({ ...stop, tripId, position, leg: "OUT" })),
  }
}

/** Stores finished trips that were never dispatched, with their costs. They get no number, hold nothing and tell nobody. Returns their ids. */
export async function insertPastTrips(writing: Writing, trips: readonly PastTrip[]): Promise<Outcome<string[]>> {
  const { tx, actor } = writing
  const places = new Map<string, string>()
  const rows: ReturnType<typeof rowsOf>[] = []
  for (const trip of trips) {
    for (const name of [trip.from, trip.to].filter((place) => !places.has(place))) {
      const place = await placeNamed(tx, actor, name)
      if (!place.ok) return place
      places.set(name, place.value.placeId)
    }
    const [fromId, toId] = [trip.from, trip.to].map((name) => places.get(name))
    if (!fromId || !toId) return refuse({ code: "no_such_place" })
    rows.push(rowsOf(writing, trip, fromId, toId))
  }
  for (const part of inParts(rows)) {
    await tx.trip.createMany({ data: part.map(({ trip }) => trip) })
    await tx.carRequest.createMany({ data: part.flatMap(({ requests }) => requests) })
    await tx.carRider.createMany({ data: part.flatMap(({ riders }) => riders) })
    await tx.tripStop.createMany({ data: part.flatMap(({ stops }) => stops) })
    await tx.tripRecord.createMany({ data: part.map(({ record }) => record) })
    await postTrips(writing, { id: { in: part.map(({ trip }) => trip.id) } })
  }
  return accept(rows.map(({ trip }) => trip.id))
}

/** 补登: enters one trip that was never dispatched. It begins at the base. */
export const enterPastTrip = (
  actor: Actor,
  input: z.output<typeof pastTripInput>,
  now: Date,
): Promise<Outcome<{ tripId: string }>> =>
  withAccounts<{ tripId: string }>(actor, mayDispatch, async (tx, { baseId }) => {
    const { vehicleId, day, to, groupName, purpose, payer } = input
    const { zone } = await officeSettingsOf(tx)
    const base = await tx.place.findUnique({ where: { id: baseId ?? "" } })
    if ((await tx.vehicle.count({ where: { id: vehicleId } })) === 0) return refuse({ code: "no_such_vehicle" })
    if (input.driverId && (await tx.driver.count({ where: { id: input.driverId } })) === 0)
      return refuse({ code: "no_such_driver" })
    const riderIds = [...new Set(input.riderIds)]
    const known = await tx.person.count({ where: { id: { in: riderIds }, AND: await joinablePersons(tx, actor) } })
    if (known < riderIds.length) return refuse({ code: "no_such_person" })
    if (riderIds.length === 0 && groupName === "") return refuse({ code: "register_no_rider", input: "groupName" })
    if (typeof payer !== "string" && !findPayer(await payersFor(actor, tx), payer))
      return refuse({ code: "account_no_payer" })
    const measures = measured(input)
    if (!measures.ok) return measures
    const impossible =
      input.outKm !== null && input.inKm === null
        ? { code: "reading_in_missing", input: "inKm" }
        : impossibleReadings(input)
    if (impossible) return refuse(impossible)
    const outAt = instantOf(day, input.outTime, zone)
    const back = instantOf(day, input.inTime || input.outTime, zone)
    if (!outAt || !back || outAt > now) return refuse({ code: "register_time_ahead", input: "outTime" })
    const inAt = back < outAt ? daysLater(back, 1, zone) : back
    if (inAt > now) return refuse({ code: "register_time_ahead", input: "inTime" })
    if ((await tx.trip.count({ where: { vehicleId, startsAt: outAt, state: { not: "CANCELLED" } } })) > 0)
      return refuse({ code: "register_trip_known", input: "outTime" })
    const writing = { tx, actor, now }
    const record = { ...measures.value, outAt, inAt }
    const holders = payer === "usual" ? await personsWithAllowance(tx, day.slice(0, 4)) : null
    const past: PastTrip = {
      vehicleId,
      driverId: input.driverId || null,
      day,
      from: base?.name ?? to,
      to,
      riderIds,
      groupName,
      purpose,
      payer: payer === "usual" ? "riders" : payer,
      sharerIds: riderIds.filter((id) => holders?.has(id) ?? true),
      record,
      originKey: "",
    }
    const inserted = await insertPastTrips(writing, [past])
    if (!inserted.ok) return inserted
    const trip = await sheetOf(tx, inserted.value[0] ?? "")
    if (!trip) throw new Error("A trip that was just entered is gone.")
    const queried = await queryDoubts(writing, trip, input.answer)
    if (!queried.ok) return queried
    await writeAudit(tx, actor, { action: "car_register.past", subject: tripSubject(trip) })
    return accept({ tripId: trip.id })
  })
