import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import { isOutdated } from "@/lib/core/audit/store/overwrites"
import { eventFor } from "@/lib/core/events/queries/access"
import { checkOwnApproval } from "@/lib/core/office/queries/own-approval"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import type { Locale } from "@/lib/kernel/locale"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { dayAndTime } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { mayApproveCars, mayChangeRequest, mayDispatch, mayMarkEssential, mayReturn, maySeeTrips } from "../policy"
import { nameablePersons, placesFor } from "../queries/choices"
import { meetingFor, slotsOf } from "../queries/meetings"
import { requestsOf } from "../queries/requests"
import { usualPayer } from "../queries/usual-payer"
import { isOwnRequest } from "../rules/approval"
import { payerOf } from "../rules/form"
import { keptLeaveKey } from "../rules/leave"
import { isBehind, slotKey } from "../rules/meeting"
import { isLive, whoOf } from "../rules/rides"
import { journeyOf } from "../rules/wish"
import type { CarRule } from "../schema/fleet"
import {
  type CarRequest,
  type essentialInput,
  type JourneyFields,
  type RequestForm,
  RIDERS_HOME,
  type returnRequestInput,
  type seenRequestInput,
  type Wish,
} from "../schema/request"
import { followSlot } from "./follow"
import { ridersHome } from "./homes"
import { withCars } from "./lock"
import { placeNamed } from "./places"
import { cancelRequest, changeRequest, makeRequest, requestById, requestSubject } from "./requests"
import { tellAboutCars } from "./tell"

/** For so long after its time, somebody may still be waiting for a car that was refused. */
const REFUSAL_MINUTES = 60

// What people do with requests on the office's pages.

type Seen = z.output<typeof seenRequestInput>
type Told = Outcome<{ toCall: string[] }>

/** The journey of a form, between places that the actor may choose or that are `allowed`. A new name becomes an unlisted place, until the dispatcher keeps it. */
export async function journeyFor(
  tx: Tx,
  actor: Actor,
  fields: JourneyFields,
  allowed: readonly (string | undefined)[] = [],
) {
  const named =
    fields.toName === ""
      ? accept({ placeId: fields.toId })
      : await placeNamed(tx, actor, fields.toName, { unlisted: true })
  if (!named.ok) return named
  const toId = named.value.placeId
  if (toId === "") return refuse({ code: "car_goal_missing", input: "toId" })
  const typed = fields.toName === "" ? [] : await tx.place.findMany({ where: { id: toId, home: false } })
  const offered = [...[...(await placesFor(tx, actor)), ...typed].map(({ id }) => id), ...allowed]
  if (![fields.fromId, toId].every((id) => offered.includes(id))) return refuse({ code: "no_such_place" })
  return journeyOf({ ...fields, toId }, (await officeSettingsOf(tx)).zone)
}

/** `journeyFor`, where a request keeps the places that it has, and may begin or end at the home of its first rider. */
async function journeyOfForm(tx: Tx, actor: Actor, form: RequestForm, before?: CarRequest) {
  const kept = [before?.fromId, before?.toId]
  if (![form.fromId, form.toId].includes(RIDERS_HOME)) return journeyFor(tx, actor, form, kept)
  if (!(await mayName(tx, actor, { ...form, payer: null }, before))) return refuse({ code: "no_such_person" })
  const home = await ridersHome(tx, actor, form)
  if (!home.ok) return home
  const meant = (id: string): string => (id === RIDERS_HOME ? home.value.placeId : id)
  const ends = { fromId: meant(form.fromId), toId: meant(form.toId) }
  return journeyFor(tx, actor, { ...form, ...ends }, [...kept, home.value.placeId])
}

/** Whether the same people have asked for the same already, as after a second click. */
export async function isAskedAlready(
  tx: Tx,
  wish: Pick<Wish, "fromId" | "toId" | "at" | "riderIds" | "groupName">,
): Promise<boolean> {
  const alike = await requestsOf(tx, { ...pick(wish, ["fromId", "toId", "groupName"]), at: fromMinutes(wish.at) })
  return alike.some((other) => isLive(other) && `${other.riderIds}` === `${wish.riderIds}`)
}

/** Whether the actor may name these riders and this payer. What a request has already stays nameable. */
async function mayName(
  tx: Tx,
  actor: Actor,
  { riderIds, payer }: Pick<Wish, "riderIds" | "payer">,
  before?: CarRequest,
): Promise<boolean> {
  const newPayer = payer?.id === before?.payer?.id ? null : payer
  const ids = new Set(
    [...riderIds, ...(newPayer?.kind === "person" ? [newPayer.id] : [])].filter((id) => !before?.riderIds.includes(id)),
  )
  if ((await tx.person.count({ where: { id: { in: [...ids] }, AND: await nameablePersons(tx, actor) } })) < ids.size)
    return false
  if (newPayer?.kind === "unit") return (await tx.unit.count({ where: { id: newPayer.id } })) > 0
  return newPayer?.kind !== "event" || (await eventFor(actor, newPayer.id, tx)) !== null
}

/** Makes or changes a request from the form. Refuses car_request_changed, car_request_known, and as `makeRequest` and `changeRequest`. */
export const submitRequest = (actor: Actor, form: RequestForm, now: Date) =>
  withCars(
    actor,
    maySeeTrips,
    async (tx, rule): Promise<Outcome<{ requestId: string; day: string; toCall: string[] }>> => {
      const before = form.requestId ? await requestById(tx, form.requestId) : undefined
      if (form.requestId && !(before && mayChangeRequest(actor, rule, before)))
        return refuse({ code: "no_such_car_request" })
      if (before && (await isOutdated(tx, { id: before.id }, before.revision, form.revision)))
        return refuse({ code: "car_request_changed" })
      const meeting = form.meetingId && !before ? await meetingFor(tx, actor, form.meetingId) : undefined
      if (meeting === null) return refuse({ code: "no_such_meeting" })
      const journey = await journeyOfForm(tx, actor, form, before)
      if (!journey.ok) return journey
      const payer =
        form.payer === "usual"
          ? await usualPayer(tx, form.riderIds, journey.value.at)
          : payerOf(form.payer, form.riderIds)
      if (payer === undefined) return refuse({ code: "bad_input", fields: ["payer"] })
      const mayMark = mayMarkEssential(actor, rule)
      if (form.essential && !mayMark && !before?.essential) return refuse({ code: "car_essential_not_yours" })
      const wish = {
        essential: mayMark ? form.essential : before?.essential,
        ...journey.value,
        ...pick(form, ["riderIds", "groupName", "groupCount", "contact", "alone"]),
        payer,
        payerIsOpen: form.payer === "usual",
      }
      if (!(await mayName(tx, actor, wish, before))) return refuse({ code: "no_such_person" })
      if (before) {
        // Whoever changes a request for a meeting has seen where and when that is.
        const slot = (await slotsOf(tx, [before.meetingId])).get(before.meetingId)
        const changed = await changeRequest(
          tx,
          actor,
          { ...wish, requestId: before.id, originKey: slot && slotKey(slot) },
          now,
        )
        return changed.ok ? accept({ requestId: before.id, day: form.day, ...changed.value }) : changed
      }
      if (await isAskedAlready(tx, wish)) return refuse({ code: "car_request_known" })
      const origin = meeting
        ? { originKind: "meeting", originKey: slotKey(meeting.slot), meetingId: form.meetingId }
        : { originKind: form.origin }
      const made = await makeRequest(tx, actor, { ...wish, ...origin }, now)
      return made.ok ? accept({ ...made.value, day: form.day, toCall: [] }) : made
    },
  )

/** Runs `work` on a request as the actor has seen it. One that they may not touch reads as not found. */
const withRequest = (
  actor: Actor,
  { requestId, revision }: Seen,
  may: (actor: Actor, rule: CarRule, request: CarRequest) => boolean,
  work: (tx: Tx, request: CarRequest, rule: CarRule) => Promise<Told>,
): Promise<Told> =>
  withCars(actor, maySeeTrips, async (tx, rule): Promise<Told> => {
    const request = await requestById(tx, requestId)
    if (!request || !may(actor, rule, request)) return refuse({ code: "no_such_car_request" })
    return request.revision === revision ? work(tx, request, rule) : refuse({ code: "car_request_changed" })
  })

export const withdrawRequest = (actor: Actor, input: Seen, now: Date) =>
  withRequest(actor, input, mayChangeRequest, (tx) => cancelRequest(tx, actor, { requestId: input.requestId }, now))

/** Moves a request after its meeting, or cancels it with the meeting. */
export const followMeeting = (actor: Actor, input: Seen, now: Date) =>
  withRequest(actor, input, mayChangeRequest, async (tx, request) => {
    const slot = (await slotsOf(tx, [request.meetingId])).get(request.meetingId) ?? null
    return isLive(request) && isBehind(request, slot)
      ? followSlot(tx, actor, { request, slot }, now)
      : accept({ toCall: [] })
  })

/** The dispatcher decides that a ride stays in spite of this leave of its riders. */
export const keepRide = (actor: Actor, input: Seen, leaveIds: readonly string[]) =>
  withRequest(actor, input, mayDispatch, async (tx, request) => {
    const keys = leaveIds.map((leaveId) => keptLeaveKey(leaveId, request.at))
    await tx.carRequest.update({ where: { id: request.id }, data: { keptLeaveKeys: { push: keys } } })
    const after = { startsAt: fromMinutes(request.at).toISOString() }
    await writeAudit(tx, actor, { action: "car_request.keep", subject: requestSubject(request), after })
    return accept({ toCall: [] })
  })

/** Marks a request as 必须保障, or takes that back. No car changes by it. Refuses car_request_closed. */
export const markEssential = (actor: Actor, { essential, ...input }: z.output<typeof essentialInput>) =>
  withRequest(actor, input, mayMarkEssential, async (tx, request) => {
    if (!isLive(request)) return refuse({ code: "car_request_closed", who: whoOf(request) })
    await tx.carRequest.update({ where: { id: request.id }, data: { essential, revision: { increment: 1 } } })
    const change = { before: { essential: request.essential === true }, after: { essential } }
    await writeAudit(tx, actor, { action: "car_request.essential", subject: requestSubject(request), ...change })
    return accept({ toCall: [] })
  })

async function setApproval(
  tx: Tx,
  actor: Actor,
  request: CarRequest,
  step: "approve" | "refer",
  selfApproved = false,
): Promise<Told> {
  if (!isLive(request)) return refuse({ code: "car_request_closed", who: whoOf(request) })
  const data =
    step === "approve" ? { state: "APPROVED", approvedByName: actor.name } : { state: "WAITING", approvedByName: "" }
  await tx.carRequest.update({ where: { id: request.id }, data: { ...data, selfApproved, revision: { increment: 1 } } })
  await writeAudit(tx, actor, {
    action: `car_request.${step}`,
    subject: requestSubject(request),
    after: selfApproved ? { selfApproved } : null,
  })
  return accept({ toCall: [] })
}

/** Refuses own_approval for a request that is the approver's own. */
export async function checkApprover(
  tx: Tx,
  actor: Actor,
  rule: CarRule,
  request: CarRequest,
): Promise<Outcome<{ selfApproved: boolean }>> {
  const isOwn = isOwnRequest(request, await tx.user.findUnique({ where: { id: actorId(actor) } }))
  return checkOwnApproval(tx, actor, { isOwn, mayApprove: (user) => mayApproveCars(user, rule) })
}

/** Refusals: car_request_closed, own_approval. */
export const approveRequest = (actor: Actor, input: Seen) =>
  withRequest(actor, input, mayApproveCars, async (tx, request, rule) => {
    const own = await checkApprover(tx, actor, rule, request)
    return own.ok ? setApproval(tx, actor, request, "approve", own.value.selfApproved) : own
  })

/** The dispatcher asks the approver, before a car is hired. */
export const referRequest = (actor: Actor, input: Seen) =>
  withRequest(actor, input, mayDispatch, (tx, request) => setApproval(tx, actor, request, "refer"))

/** Sends a request back, and tells its riders why. */
export const returnRequest = (actor: Actor, { reason, ...input }: z.output<typeof returnRequestInput>, now: Date) =>
  withRequest(actor, input, mayReturn, async (tx, request) => {
    if (!isLive(request)) return refuse({ code: "car_request_closed", who: whoOf(request) })
    const returned = await cancelRequest(tx, actor, { requestId: request.id, reason, untold: request.riderIds }, now)
    if (!returned.ok || (request.backAt ?? request.at) < toMinutes(now)) return returned
    const { zone } = await officeSettingsOf(tx)
    const { name: to } = await tx.place.findUniqueOrThrow({ where: { id: request.toId } })
    const lines = (locale: Locale): string[] => [
      wordsFor(locale, "cars")("mail.returned", {
        when: dayAndTime(fromMinutes(request.at), zone, locale),
        to,
        reason,
      }),
    ]
    const until = (request.backAt ?? request.at) + REFUSAL_MINUTES
    const whole = { about: request.id, until }
    const toCall = await tellAboutCars(tx, { personIds: request.riderIds, lines, whole }, now)
    return accept({ toCall: [...returned.value.toCall, ...toCall] })
  })
