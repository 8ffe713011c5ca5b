import { z } from "zod"
import type { Writing } from "@/lib/core/contracts/change"
import { TRIP } from "@/lib/core/holds/schema"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { rowOf, valuesIn } from "@/lib/core/undo-steps/rules/rows"
import type { RowChange } from "@/lib/core/undo-steps/schema/rows"
import type { Reverse, StepOrigin } from "@/lib/core/undo-steps/store/turn"
import type { UserActor } from "@/lib/kernel/actor"
import { fromMinutes, type Interval, toMinutes } from "@/lib/kernel/interval"
import { accept, type Outcome, type Refusal, refuse } from "@/lib/kernel/outcome"
import { dayOf } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import { slotsOf } from "../queries/meetings"
import { daySpan, planOf } from "../queries/plan"
import { plainTrip, rideChanges } from "../rules/effects"
import { judgeDraft } from "../rules/judge"
import { isForMeeting } from "../rules/meeting"
import { isLive, requestIn, whoOf } from "../rules/rides"
import { turnRefusal } from "../rules/turn"
import type { CarRequest } from "../schema/request"
import type { CarPlan, Draft } from "../schema/trip"
import { releaseVehicle } from "./holds"
import { lockCars } from "./lock"
import { absentRider } from "./requests"
import { changingTrips } from "./tell"
import { holdRiders, renewHolds } from "./write"

const TIMES = { CarRequest: ["at", "backAt"], Trip: ["startsAt", "endsAt"] }

/** The days of the requests and trips of a step, before and after it. */
async function daysOf(tx: Tx, made: readonly RowChange[]): Promise<Interval[]> {
  const { zone } = await officeSettingsOf(tx)
  const instants = Object.entries(TIMES).flatMap(([table, columns]) =>
    columns.flatMap((column) => valuesIn(made, table, column)),
  )
  return [...new Set(instants.map((instant) => dayOf(new Date(instant), zone)))].map((day) => daySpan(day, zone))
}

/** A trip is never deleted, so that its number stays used: one that the step has made is cancelled. The holds of trips are made anew. */
const reversible = (made: readonly RowChange[]): RowChange[] =>
  made
    .filter((change) => change.table !== "Occupancy" || rowOf(change).cause !== TRIP)
    .map((change) =>
      change.table === "Trip" && !change.was ? { ...change, was: { ...change.becomes, state: "CANCELLED" } } : change,
    )

/** A trip that has left since the step, or a request that was decided, sent elsewhere or given its first car since. */
async function movedOn(tx: Tx, plan: CarPlan, made: readonly RowChange[]): Promise<Refusal | null> {
  for (const { table, was, becomes } of made) {
    const trip = table === "Trip" ? plan.trips.find(({ id }) => id === becomes?.id) : undefined
    if (trip?.state === "DONE") return { code: "trip_finished" }
    if (trip?.state === "UNDER_WAY" && becomes?.state !== "UNDER_WAY") return { code: "trip_under_way" }
    if (table !== "CarRequest" || !becomes) continue
    const request = plan.requests.find(({ id }) => id === becomes.id)
    const isAsLeft =
      request?.at === toMinutes(new Date(String(becomes.at))) &&
      (["state", "approvedByName", "fromId", "toId"] as const).every((column) => request[column] === becomes[column])
    if (!isAsLeft || (!was && (await tx.tripStop.count({ where: { requestId: request.id } })) > 0))
      return { code: "car_request_moved_on" }
  }
  return null
}

const askedTimes = z.object({ startsAt: z.string(), endsAt: z.string().nullable() })

/** Whether a request wants other times than it did just after the step. The first later entry of the log says what those were. */
async function isRetimed(tx: Tx, { id, at, backAt }: CarRequest, { entries }: StepOrigin): Promise<boolean> {
  const later = await tx.auditEntry.findMany({
    where: { subjectId: id, id: { gt: Math.max(...entries) } },
    select: { before: true },
    orderBy: { id: "asc" },
  })
  const times = later.map(({ before }) => askedTimes.safeParse(before).data).find(Boolean)
  const wanted = [at, backAt].map((minute) => (minute === null ? null : fromMinutes(minute).toISOString()))
  return times !== undefined && `${[times.startsAt, times.endsAt]}` !== `${wanted}`
}

/** Nobody who has died or is absent gets on, and no car goes to a meeting that does not take place. */
async function pointless(tx: Tx, request: CarRequest, aboard: readonly string[]): Promise<Refusal | null> {
  const boarding = request.riderIds.filter((id) => !aboard.includes(id))
  const dead = await tx.person.findFirst({ where: { id: { in: boarding }, death: { isNot: null } } })
  if (dead) return { code: "car_rider_dead", name: dead.name }
  const absent = await absentRider(tx, request, aboard)
  if (absent) return { code: "car_rider_absent", name: absent.name }
  const isOff = aboard.length === 0 && isForMeeting(request) && (await slotsOf(tx, [request.meetingId])).size === 0
  return isOff ? { code: "car_meeting_off", who: whoOf(request) } : null
}

/** `plan` has the trips as they were before the turn and all else as it is after it, so that `draft` is what the turn did to them. */
type Turned = {
  readonly plan: CarPlan
  readonly after: CarPlan
  readonly draft: Draft
  readonly requests: readonly { readonly was: CarRequest | undefined; readonly is: CarRequest }[]
}

function turnedOf(before: CarPlan, after: CarPlan, made: readonly RowChange[]): Turned {
  const tripIds = valuesIn(made, "Trip", "id")
  const requestIds = valuesIn(made, "CarRequest", "id")
  const put = after.trips.filter(({ id }) => tripIds.includes(id)).map(plainTrip)
  const cancel = before.trips
    .map(({ id }) => id)
    .filter((id) => tripIds.includes(id) && !put.some((trip) => trip.id === id))
  return {
    after,
    draft: { put, cancel, sharingAgreed: true },
    plan: {
      ...after,
      trips: before.trips,
      requests: [...after.requests, ...before.requests],
      places: [...after.places, ...before.places],
    },
    requests: after.requests
      .filter(({ id }) => requestIds.includes(id))
      .map((is) => ({ was: before.requests.find(({ id }) => id === is.id), is })),
  }
}

async function judged(tx: Tx, { plan, after, draft, requests }: Turned, origin: StepOrigin): Promise<Refusal | null> {
  const tripIds = draft.put.map(({ id }) => id)
  for (const { was, is } of requests) {
    const refusal =
      turnRefusal(after, tripIds, was, is) ??
      (isLive(is) ? await pointless(tx, is, was && isLive(was) ? was.riderIds : []) : null)
    if (refusal) return refusal
  }
  const refusal = judgeDraft(plan, draft)
  if (refusal) return refusal
  for (const ride of rideChanges(plan, draft).filter((change) => change.after)) {
    const request = requestIn(plan, ride.requestId)
    const isTurnedToo = requests.some(({ is }) => is.id === request.id)
    if (!isTurnedToo && (await isRetimed(tx, request, origin))) return { code: "car_request_moved_on" }
    const reason = ride.before ? null : await pointless(tx, request, [])
    if (reason) return reason
  }
  return null
}

/**
 * Turns a step that may hold requests and trips. Its trips are judged like a draft and held anew, and their riders and drivers are told.
 * Refusals: car_request_moved_on, car_rider_dead, car_meeting_off, and as `turnRefusal` and `judgeDraft`.
 */
export const turnRides: typeof turnTrips = (turning, ...step) =>
  changingTrips(turning.tx, turning.actor, () => turnTrips(turning, ...step), turning.now)

async function turnTrips(
  { tx, now }: Writing<UserActor>,
  reverse: Reverse,
  made: readonly RowChange[],
  origin: StepOrigin,
): Promise<Outcome<unknown>> {
  await lockCars(tx)
  const days = await daysOf(tx, made)
  if (days.length === 0) return reverse(made)
  const before = await planOf(tx, days, now)
  const since = await movedOn(tx, before, made)
  if (since) return refuse(since)
  await releaseVehicle(tx, TRIP, valuesIn(made, "Trip", "id"))
  const reversed = await reverse(reversible(made))
  if (!reversed.ok) return reversed
  const turned = turnedOf(before, await planOf(tx, days, now), made)
  const refusal = await judged(tx, turned, origin)
  if (refusal) return refuse(refusal)
  const { after, draft, requests } = turned
  for (const trip of after.trips) if (draft.put.some(({ id }) => id === trip.id)) await renewHolds(tx, after, trip)
  for (const { was, is } of requests)
    if (was && `${was.riderIds}` !== `${is.riderIds}`) await holdRiders(tx, after, is.id)
  return accept(null)
}
