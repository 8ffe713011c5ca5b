import { writeAudit } from "@/lib/core/audit/store"
import { ABSENT } from "@/lib/core/holds/schema"
import { withdrawAbout } from "@/lib/core/notices/store/withdraw"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { leaderIdsOn } from "@/lib/core/rank/queries/leaders"
import { inOrderOfRank } from "@/lib/core/rank/rules/order"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { fromMinutes, type Interval, toMinutes } from "@/lib/kernel/interval"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import type { Tx } from "@/lib/platform/db"
import { daySpan, isHoliday, planOf } from "../queries/plan"
import { requestsOf } from "../queries/requests"
import { carRuleOf } from "../queries/rule"
import { ruleWantsApproval } from "../rules/approval"
import { planAfter, takeOff } from "../rules/moves"
import { placesOf } from "../rules/onward"
import { legsDriven } from "../rules/progress"
import { altersDriven, changesBooks, isSameJourney, refitted, withRequest } from "../rules/refit"
import { dayIn, isLive, leftToCancel, tripOf, tripsWith, whoOf } from "../rules/rides"
import { wishRefusal } from "../rules/wish"
import { type CarRequest, LEGS, type Wish } from "../schema/request"
import type { CarPlan } from "../schema/trip"
import { lockCars } from "./lock"
import { noteGivenUp, noteRidesKnown, withTripsTold } from "./tell"
import { holdRiders, writeDraft } from "./write"

// These run in the caller's transaction, who has checked the right.

/** `approvedByName`: somebody has approved it already, as part of something larger. */
type NewRequest = Pick<Wish, "fromId" | "toId" | "at"> &
  Partial<Wish> & {
    readonly originKind: string
    readonly originKey?: string
    readonly meetingId?: string | null
    readonly approvedByName?: string
  }

const BLANK = {
  shape: "ONE_WAY",
  arrive: false,
  backAt: null,
  riderIds: [],
  groupName: "",
  groupCount: 0,
  purpose: "",
  contact: "",
  alone: false,
  payer: null,
  holidayReason: "",
} as const satisfies Partial<Wish>

const columnsOf = (wish: Wish) => ({
  ...pick(wish, ["fromId", "toId", "shape", "arrive", "groupName", "groupCount"]),
  ...pick(wish, ["purpose", "contact", "alone", "holidayReason"]),
  onwardIds: [...(wish.onwardIds ?? [])],
  essential: wish.essential === true,
  ...pick(wish, ["wheelchair", "escort", "doorMinutes"]),
  at: fromMinutes(wish.at),
  backAt: wish.backAt === null ? null : fromMinutes(wish.backAt),
  payerIsOpen: wish.payerIsOpen === true,
  payerPersonId: wish.payer?.kind === "person" ? wish.payer.id : null,
  payerUnitId: wish.payer?.kind === "unit" ? wish.payer.id : null,
  payerEventId: wish.payer?.kind === "event" ? wish.payer.id : null,
})

/** Riders are named by rank. A first rider who pays stays the first, because the form knows the payer by that. */
async function riderRows(tx: Tx, { riderIds, payer, at }: Wish) {
  const leaderIds = riderIds.length > 1 ? await leaderIdsOn(dayIn(await officeSettingsOf(tx), at), tx) : []
  return inOrderOfRank(riderIds, leaderIds, (personId) => {
    return { personId, own: personId === riderIds[0] && personId === payer?.id ? 1 : null }
  }).map((personId, position) => ({ personId, position }))
}

const tidied = (wish: Wish): Wish => ({
  ...wish,
  riderIds: [...new Set(wish.riderIds)],
  backAt: wish.shape === "ONE_WAY" ? null : wish.backAt,
  onwardIds: wish.shape === "ONE_WAY" ? [] : wish.onwardIds,
})

/** A new rider whose absence from the office covers the start of the ride. */
export async function absentRider(
  tx: Tx,
  { riderIds, at }: Pick<Wish, "riderIds" | "at">,
  aboard: readonly string[],
): Promise<{ name: string } | null> {
  const subjectId = { in: riderIds.filter((id) => !aboard.includes(id)) }
  const during = { from: { lte: fromMinutes(at) }, to: { gt: fromMinutes(at) } }
  const hold = await tx.occupancy.findFirst({ where: { subjectKind: "PERSON", subjectId, role: ABSENT, ...during } })
  return hold && tx.person.findUnique({ where: { id: hold.subjectId }, select: { name: true } })
}

/**
 * Checks a wish. Its value says whether it needs approval, and has the reason for a holiday: the purpose, unless one is given.
 * Nobody who has died or is absent then gets on; `aboard` are those who ride already.
 */
async function checked(
  tx: Tx,
  wish: Wish,
  now: Date,
  aboard: readonly string[] = [],
): Promise<Outcome<{ needsApproval: boolean; holidayReason: string }>> {
  const refusal = wishRefusal(wish, toMinutes(now))
  if (refusal) return refuse(refusal)
  const places = await tx.place.findMany({ where: { id: { in: placesOf(wish) } } })
  if (places.length < new Set(placesOf(wish)).size) return refuse({ code: "no_such_place" })
  const personIds = new Set([...wish.riderIds, ...(wish.payer?.kind === "person" ? [wish.payer.id] : [])])
  if ((await tx.person.count({ where: { id: { in: [...personIds] } } })) < personIds.size)
    return refuse({ code: "no_such_person" })
  const dead = await tx.person.findFirst({
    where: { id: { in: wish.riderIds.filter((id) => !aboard.includes(id)) }, death: { isNot: null } },
    select: { name: true },
  })
  if (dead) return refuse({ code: "car_rider_dead", name: dead.name })
  const absent = await absentRider(tx, wish, aboard)
  if (absent) return refuse({ code: "car_rider_absent", name: absent.name })
  const office = await officeSettingsOf(tx)
  const onHoliday = [wish.at, wish.backAt ?? wish.at].some((minute) => isHoliday(dayIn(office, minute), office.ownDays))
  const holidayReason = onHoliday ? wish.holidayReason || wish.purpose : ""
  if (onHoliday && holidayReason === "") return refuse({ code: "car_holiday_reason", input: "holidayReason" })
  return accept({ needsApproval: onHoliday || ruleWantsApproval(await carRuleOf(tx), places), holidayReason })
}

export async function requestById(tx: Tx, requestId: string): Promise<CarRequest | undefined> {
  return (await requestsOf(tx, { id: requestId }))[0]
}

const audited = (request: CarRequest) => ({
  riders: whoOf(request),
  purpose: request.purpose,
  payer: request.payerName,
  ...(request.essential && { essential: true }),
  startsAt: fromMinutes(request.at).toISOString(),
  endsAt: request.backAt === null ? null : fromMinutes(request.backAt).toISOString(),
})
export const requestSubject = (request: CarRequest) => ({ kind: "car_request", id: request.id, title: whoOf(request) })

/** Makes a request, which waits for the approver where the office's rule or a holiday wants it. Refuses as `wishRefusal`, car_rider_dead and car_rider_absent. */
export async function makeRequest(
  tx: Tx,
  actor: Actor,
  input: NewRequest,
  now: Date,
): Promise<Outcome<{ requestId: string }>> {
  await lockCars(tx)
  const wish = tidied({ ...BLANK, ...input })
  const check = await checked(tx, wish, now)
  if (!check.ok) return check
  const { originKind, originKey, meetingId, approvedByName = "" } = input
  const { id } = await tx.carRequest.create({
    data: {
      ...columnsOf({ ...wish, holidayReason: check.value.holidayReason }),
      originKind,
      originKey,
      meetingId,
      approvedByName,
      state: check.value.needsApproval && approvedByName === "" ? "WAITING" : "APPROVED",
      askedById: actorId(actor),
      askedByName: actor.name,
      createdAt: now,
      riders: { createMany: { data: await riderRows(tx, wish) } },
    },
  })
  const made = await requestById(tx, id)
  if (made)
    await writeAudit(tx, actor, { action: "car_request.make", subject: requestSubject(made), after: audited(made) })
  return accept({ requestId: id })
}

/** The plan of the days of some wishes. */
export async function planAround(tx: Tx, wishes: readonly Wish[], now: Date): Promise<CarPlan> {
  const office = await officeSettingsOf(tx)
  const days = new Set(wishes.flatMap(({ at, backAt }) => [at, backAt ?? at]).map((minute) => dayIn(office, minute)))
  const spans: Interval[] = [...days].map((day) => daySpan(day, office.zone))
  return planOf(tx, spans, now, wishes.flatMap(placesOf))
}

/** `untold`: persons who get no message, because it is their own act or they hear it otherwise. */
type Quietly = { readonly untold?: readonly string[] }
/** `toCall`: the names of those whom no message reaches. */
type Changed = Outcome<{ toCall: string[] }>

/**
 * Changes a request, or hands in again one that was sent back or cancelled. A ride that has a car keeps it if that still fits, and
 * else waits for another. Approval lapses when a place or the day changes. Refuses as `makeRequest`, and car_request_driven.
 */
export const changeRequest = (tx: Tx, actor: Actor, change: RequestChange, now: Date): Promise<Changed> =>
  withTripsTold({ tx, actor, now }, () => rewriteRequest(tx, actor, change, now))

type RequestChange = Partial<Wish> & Quietly & { requestId: string; originKey?: string }

async function rewriteRequest(
  tx: Tx,
  actor: Actor,
  { requestId, untold = [], originKey, ...change }: RequestChange,
  now: Date,
): Promise<Changed> {
  const before = await requestById(tx, requestId)
  if (!before) return refuse({ code: "no_such_car_request" })
  const wish = tidied({ ...before, ...change })
  const check = await checked(tx, wish, now, isLive(before) ? before.riderIds : [])
  if (!check.ok) return check
  const plan = await planAround(tx, [before, wish], now)
  if (altersDriven(plan, before, wish) || changesBooks(plan, before, wish))
    return refuse({ code: "car_request_driven" })
  const stands =
    isLive(before) && isSameJourney(plan, before, wish) && before.holidayReason === check.value.holidayReason
  const isSettled = !before.payerIsOpen && tripsWith(plan.trips, requestId).some((trip) => trip.state === "DONE")
  const state = stands ? before.state : check.value.needsApproval ? "WAITING" : "APPROVED"
  await tx.carRequest.update({
    where: { id: requestId },
    data: {
      ...columnsOf({ ...wish, holidayReason: check.value.holidayReason }),
      payerIsOpen: wish.payerIsOpen === true && !isSettled,
      originKey,
      state,
      approvedByName: stands ? before.approvedByName : "",
      selfApproved: stands && before.selfApproved,
      returnReason: "",
      revision: { increment: 1 },
      riders: { deleteMany: {}, createMany: { data: await riderRows(tx, wish) } },
    },
  })
  const after = (await requestById(tx, requestId)) ?? before
  const record = { action: "car_request.change", subject: requestSubject(after) }
  await writeAudit(tx, actor, { ...record, before: audited(before), after: audited(after) })
  await noteRidesKnown(tx, requestId, untold, now)
  await withdrawAbout(tx, [{ about: requestId }])
  const draft = refitted(plan, after)
  const next = withRequest(plan, after)
  const written = await writeDraft(tx, actor, next, draft, untold)
  if (written.ok && `${before.riderIds}` !== `${after.riderIds}`)
    await holdRiders(tx, planAfter(next, draft), requestId)
  return written
}

type Cancelling = Quietly & {
  readonly requestId: string
  readonly reason?: string
  /** The caller keeps its own record of who was driven, and asks anew for what is needed later: the request ends in any case. */
  readonly evenIfDriven?: boolean
}

/**
 * Cancels a request, or with a `reason` sends it back. Its rides leave their trips; a trip that is left empty is cancelled, and keeps
 * its number. Once its way there is driven it only loses the way back. Refuses no_such_car_request and car_request_driven.
 */
export async function cancelRequest(
  tx: Tx,
  actor: Actor,
  { requestId, reason, untold = [], evenIfDriven }: Cancelling,
  now: Date,
): Promise<Changed> {
  await lockCars(tx)
  const request = await requestById(tx, requestId)
  if (!request) return refuse({ code: "no_such_car_request" })
  if (request.state === "CANCELLED") return accept({ toCall: [] })
  const plan = await planAround(tx, [request], now)
  const left = evenIfDriven ? "all" : leftToCancel(request, legsDriven(plan, requestId))
  if (left === "nothing" || (reason && left !== "all")) return refuse({ code: "car_request_driven" })
  const ways = LEGS.map((leg) => ({ requestId, leg }))
  // Riders are told once the request is cancelled too, or they would hear that it is kept.
  return withTripsTold({ tx, actor, now }, async (): Promise<Changed> => {
    const written = await writeDraft(tx, actor, plan, takeOff(plan, ways), untold)
    if (!written.ok) return written
    const ended = { state: reason ? "RETURNED" : "CANCELLED", returnReason: reason ?? "" }
    await tx.carRequest.update({
      where: { id: requestId },
      data: { ...(left === "all" ? ended : { shape: "ONE_WAY", backAt: null }), revision: { increment: 1 } },
    })
    await withdrawAbout(tx, [{ about: requestId }])
    const action = left === "wayBack" ? "car_request.cancel_back" : reason ? "car_request.return" : "car_request.cancel"
    await writeAudit(tx, actor, { action, subject: requestSubject(request), after: reason ? { reason } : null })
    const rides = ways.filter((ride) => !tripOf(plan.trips, ride))
    const given = left === "all" ? request : { ...request, at: request.backAt ?? request.at }
    // A request that is sent back has its own message.
    const aware = reason ? request.riderIds : untold
    await noteRidesKnown(tx, requestId, aware, now)
    const riderIds = request.riderIds.filter((id) => !aware.includes(id))
    const toCall = await noteGivenUp({ tx, actor, now }, { ...given, riderIds }, rides)
    return accept({ toCall: [...written.value.toCall, ...toCall] })
  })
}
