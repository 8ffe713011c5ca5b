import { writeAudits } from "@/lib/core/audit/store"
import { TRIP } from "@/lib/core/holds/schema"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { fromMinutes } from "@/lib/kernel/interval"
import { enumerated } from "@/lib/kernel/listed"
import { officeLocale } from "@/lib/kernel/office-profile"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
import { tripChanges } from "../rules/effects"
import { judgeDraft, ridersOn } from "../rules/judge"
import { dayIn, pickUpsOf, requestIn, stopsOf, ticketOf } from "../rules/rides"
import { metresOf } from "../rules/roads"
import { type CarPlan, type Draft, OUTAGE, type PlannedTrip } from "../schema/trip"
import { holdRows, releaseVehicle } from "./holds"
import { withTripsTold } from "./tell"

/** The rows of the ledger for a trip. Its driver and its riders are busy for the conflict engine; `role` is the meeting that a ride serves. */
function ledgerRows(plan: CarPlan, trip: PlannedTrip, ticket: string) {
  const t = wordsFor(officeLocale(), "cars")
  const { id: causeId, vehicleId, driverId, from, to } = trip
  const cause = { cause: TRIP, causeId, eventId: null }
  const busy = (subjectId: string, since: number, until: number, title: string, role = "") => ({
    ...cause,
    subjectKind: "PERSON",
    subjectId,
    from: fromMinutes(since),
    to: fromMinutes(Math.max(until, since + 1)),
    exclusive: false,
    title,
    role,
  })
  const riders = pickUpsOf(trip).flatMap((stop) => {
    const { riderIds, meetingId } = requestIn(plan, stop.requestId)
    const until = stopsOf(trip, stop)?.dropOff.at ?? stop.at
    return riderIds.map((personId) => busy(personId, stop.at, until, t("ledger.riding"), meetingId ?? ""))
  })
  const driving = plan.drivers.filter(({ id }) => id === driverId)
  return [
    ...holdRows({ ...cause, vehicleId, driverId, from, to, title: t("ticket", { ticket }) }),
    ...driving.map(({ personId }) => busy(personId, from, to, t("ledger.driving"))),
    ...riders,
  ]
}

async function storeTrip(tx: Tx, plan: CarPlan, trip: PlannedTrip): Promise<{ trip: PlannedTrip; ticket: string }> {
  const { vehicleId, driverId } = trip
  const times = { startsAt: fromMinutes(trip.from), endsAt: fromMinutes(trip.to) }
  const values = { vehicleId, driverId, ...times, metres: metresOf(plan, trip.stops) }
  const stops = trip.stops.map((stop, position) => ({ ...stop, position, at: fromMinutes(stop.at) }))
  const year = Number(dayIn(plan, trip.from).slice(0, 4))
  const nextNumber = async (): Promise<number> =>
    ((await tx.trip.aggregate({ where: { year }, _max: { number: true } }))._max.number ?? 0) + 1
  const state = plan.trips.find(({ id }) => id === trip.id)?.state ?? "PLANNED"
  const row =
    trip.id === ""
      ? await tx.trip.create({ data: { ...values, state, year, number: await nextNumber() } })
      : await tx.trip.update({ where: { id: trip.id }, data: { ...values, state, revision: { increment: 1 } } })
  if (trip.id !== "") await tx.tripStop.deleteMany({ where: { tripId: row.id } })
  await tx.tripStop.createMany({ data: stops.map((stop) => ({ ...stop, tripId: row.id })) })
  const stored = { ...trip, id: row.id }
  await tx.occupancy.createMany({ data: ledgerRows(plan, stored, ticketOf(row)) })
  return { trip: stored, ticket: ticketOf(row) }
}

/** Writes the ledger's rows of a trip anew, for instance because its request has other riders. */
export async function renewHolds(tx: Tx, plan: CarPlan, trip: PlannedTrip & { ticket: string }): Promise<void> {
  await releaseVehicle(tx, TRIP, [trip.id])
  await tx.occupancy.createMany({ data: ledgerRows(plan, trip, trip.ticket) })
}

/** Holds the time of a request's present riders on its trips. */
export async function holdRiders(tx: Tx, plan: CarPlan, requestId: string): Promise<void> {
  for (const trip of plan.trips)
    if (trip.state !== "DONE" && trip.stops.some((stop) => stop.requestId === requestId))
      await renewHolds(tx, plan, trip)
}

const audited = (plan: CarPlan, trip: PlannedTrip | null) =>
  trip && {
    vehicle: plan.vehicles.find(({ id }) => id === trip.vehicleId)?.name ?? "",
    driver: plan.drivers.find(({ id }) => id === trip.driverId)?.name ?? "",
    riders: enumerated(ridersOn(plan, trip)),
    startsAt: fromMinutes(trip.from).toISOString(),
    endsAt: fromMinutes(trip.to).toISOString(),
  }

/**
 * Every change of trips is judged and written here, with its holds, its audit rows and its messages. A new trip gets the next
 * number of its year. The cars are locked, and `plan` was read since. `untold`: persons who get no message.
 * `toCall`: the names of those whom no message reaches. Refuses as `judgeDraft`.
 */
export async function writeDraft(
  tx: Tx,
  actor: Actor,
  plan: CarPlan,
  draft: Draft,
  untold: readonly string[] = [],
): Promise<Outcome<{ toCall: string[] }>> {
  const refusal = judgeDraft(plan, draft)
  if (refusal) return refuse(refusal)
  return withTripsTold({ tx, actor, now: fromMinutes(plan.now) }, async (leftOut) => {
    for (const personId of untold) leftOut.add(personId)
    await writeTrips(tx, actor, plan, draft)
    return accept({})
  })
}

async function writeTrips(tx: Tx, actor: Actor, plan: CarPlan, draft: Draft): Promise<void> {
  const changes = tripChanges(plan, draft).sort((a, b) => (a.after?.from ?? 0) - (b.after?.from ?? 0))
  const before = changes.flatMap((change) => change.before ?? [])
  await releaseVehicle(
    tx,
    TRIP,
    before.map(({ id }) => id),
  )
  await tx.trip.updateMany({
    where: { id: { in: [...draft.cancel] } },
    data: { state: "CANCELLED", revision: { increment: 1 } },
  })
  const records = []
  for (const change of changes) {
    const stored = change.after && (await storeTrip(tx, plan, change.after))
    const id = stored?.trip.id ?? change.before?.id ?? ""
    records.push({
      action: `trip.${change.after ? (change.before ? "change" : "dispatch") : "cancel"}`,
      subject: { kind: "trip", id, title: stored?.ticket ?? plan.trips.find((trip) => trip.id === id)?.ticket ?? "" },
      before: audited(plan, change.before),
      after: change.after && { ...audited(plan, change.after), _derived: true },
    })
  }
  await writeAudits(tx, actor, records)
  await writeOutage(tx, actor, plan, draft)
}

async function writeOutage(tx: Tx, actor: Actor, plan: CarPlan, { outage }: Draft): Promise<void> {
  if (!outage) return
  const { subjectId, reason } = outage
  const vehicle = plan.vehicles.find(({ id }) => id === subjectId)
  const name = (vehicle ?? plan.drivers.find(({ id }) => id === subjectId))?.name ?? ""
  const id = newId()
  const from = fromMinutes(outage.from)
  const to = fromMinutes(outage.to)
  const subject = { subjectKind: vehicle ? "CAR" : "DRIVER", subjectId, exclusive: true }
  const author = { createdById: actorId(actor), createdByName: actor.name }
  await tx.occupancy.create({
    data: { id, causeId: id, cause: OUTAGE, title: reason, from, to, ...subject, ...author },
  })
  await writeAudits(tx, actor, [
    {
      action: "fleet.outage",
      subject: { kind: "fleet", id: subjectId, title: name },
      after: { reason, startsAt: from.toISOString(), endsAt: to.toISOString() },
    },
  ])
}
