import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import { timeWords } from "@/lib/core/meetings/rules/summary"
import { nameKey } from "@/lib/core/names/rules/normalise"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { fromMinutes, type Interval, toMinutes } from "@/lib/kernel/interval"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { newId } from "@/lib/platform/new-id"
import { spokenSlot } from "@/lib/schedule/bookings/rules/slot"
import { mayAskForTime } from "../policy"
import { hashOfLink } from "../queries/links"
import { mayChangeRequest, requestByToken, requestsWhere, seenBy, type TimeRequestFacts } from "../queries/requests"
import { isSameTime, requestStamp } from "../rules/request-state"
import type { answerInput, requestInput, saveRequestInput } from "../schema/inputs"
import { writeHolds } from "./holds"
import { openJoint } from "./joint"
import { takeTurn } from "./open"

const NO_ANSWER = {
  answer: "",
  answeredFrom: null,
  answeredTo: null,
  proposedFrom: null,
  proposedTo: null,
  answerNote: "",
  answeredBy: "",
}

type Typed = { day: string; from: string; to: string }

async function typedTime(tx: Tx, { day, from, to }: Typed, now: Date): Promise<Outcome<Interval>> {
  if ([day, from, to].includes("")) return refuse({ code: "time_request_needs_time" })
  const slot = spokenSlot({ day, from, to, endDay: "" }, (await officeSettingsOf(tx)).zone)
  return slot.ok && slot.value.to <= toMinutes(now) ? refuse({ code: "time_request_past" }) : slot
}

/** Writes down a request as it stands, or as it stood before it was withdrawn. */
async function audit(
  tx: Tx,
  actor: Actor,
  action: string,
  request: TimeRequestFacts,
  more: object = {},
): Promise<void> {
  const { id, eventId, neighbourName, leaderName, time } = request
  const { zone } = await officeSettingsOf(tx)
  await writeAudit(tx, actor, {
    eventId,
    action,
    subject: { kind: "timeRequest", id, title: leaderName },
    after: { unit: neighbourName, time: time ? timeWords(time.from, time.to, zone) : "", ...more },
  })
}

async function openRequest(tx: Tx, actor: Actor, id: string): Promise<Outcome<TimeRequestFacts>> {
  const [request] = await requestsWhere(tx, { id, ...seenBy(actor) })
  if (!request) return refuse({ code: "no_such_time_request" })
  return (await mayChangeRequest(actor, request, tx)) ? accept(request) : refuse({ code: "not_allowed" })
}

async function meetingTime(tx: Tx, actor: Actor, meetingId: string, now: Date): Promise<Outcome<Interval>> {
  const head = await openJoint(tx, actor, meetingId)
  if (!head.ok) return head
  const { time } = head.value
  return time && time.to > toMinutes(now) ? accept(time) : refuse({ code: "time_request_closed" })
}

/**
 * Asks a neighbour for a leader's time, or corrects a request; its link and its neighbour stay. Another leader voids the answer.
 * Refusals: not_allowed, no_such_neighbour, no_such_time_request, time_request_exists, and those of the meeting and the time.
 */
export const saveRequest = (actor: Actor, input: z.output<typeof saveRequestInput>, now: Date) =>
  inTransaction<Outcome<{ id: string }>>(async (tx) => {
    if (!mayAskForTime(actor)) return refuse({ code: "not_allowed" })
    await takeTurn(tx)
    const opened = input.requestId ? await openRequest(tx, actor, input.requestId) : accept(null)
    if (!opened.ok) return opened
    const before = opened.value
    const { neighbourId, meetingId = null } = before ?? input
    const time = await (meetingId ? meetingTime(tx, actor, meetingId, now) : typedTime(tx, input, now))
    if (!time.ok) return time
    if ((await tx.neighbour.count({ where: { id: neighbourId } })) === 0) return refuse({ code: "no_such_neighbour" })
    const { leaderName, matter } = input
    const own = meetingId ? {} : { startsAt: fromMinutes(time.value.from), endsAt: fromMinutes(time.value.to) }
    const alike = await requestsWhere(tx, { neighbourId, meetingId, ...own, ...seenBy(actor) })
    const twin = alike.find((other) => other.id !== before?.id && nameKey(other.leaderName) === nameKey(leaderName))
    if (twin && !before && twin.matter === matter) return accept({ id: twin.id })
    if (twin) return refuse({ code: "time_request_exists", input: "leaderName" })
    const id = before?.id ?? newId()
    const data = { leaderName, matter, ...own }
    if (before) {
      const isSameLeader = nameKey(before.leaderName) === nameKey(leaderName)
      await tx.timeRequest.update({ where: { id }, data: isSameLeader ? data : { ...data, ...NO_ANSWER } })
      await writeHolds(tx, neighbourId, now)
    } else {
      const asker = { askedById: actorId(actor), askedByName: actor.name }
      await tx.timeRequest.create({
        data: { ...data, ...asker, id, tokenHash: hashOfLink(id), neighbourId, meetingId },
      })
    }
    for (const saved of await requestsWhere(tx, { id }))
      await audit(tx, actor, before ? "neighbour.request_update" : "neighbour.request", saved, { _unlisted: true })
    return accept({ id })
  })

/** Takes a request back, which ends its link. */
export const withdrawRequest = (actor: Actor, { requestId }: z.output<typeof requestInput>, now: Date) =>
  inTransaction<Outcome<null>>(async (tx) => {
    await takeTurn(tx)
    const opened = await openRequest(tx, actor, requestId)
    if (!opened.ok) return opened
    await tx.timeRequest.delete({ where: { id: requestId } })
    await writeHolds(tx, opened.value.neighbourId, now)
    await audit(tx, actor, "neighbour.request_withdraw", opened.value)
    return accept(null)
  })

/**
 * The neighbour's answer, by the request's link. It can be changed until the time is over.
 * Refusals: no_such_time_request, time_request_closed, time_request_changed, time_request_same_time, and those of the proposed time.
 */
export const answerRequest = (token: string, input: z.output<typeof answerInput>, now: Date) =>
  inTransaction<Outcome<null>>(async (tx) => {
    await takeTurn(tx)
    const request = await requestByToken(token, tx)
    if (!request) return refuse({ code: "no_such_time_request" })
    const { id, time, neighbourId, neighbourName } = request
    if (!time || time.to <= toMinutes(now)) return refuse({ code: "time_request_closed" })
    if (input.seen !== requestStamp(request)) return refuse({ code: "time_request_changed" })
    const proposed = input.answer === "other" ? await typedTime(tx, input, now) : accept(null)
    if (!proposed.ok) return proposed
    if (isSameTime(time, proposed.value)) return refuse({ code: "time_request_same_time" })
    const data = {
      answer: input.answer,
      answeredFrom: fromMinutes(time.from),
      answeredTo: fromMinutes(time.to),
      proposedFrom: proposed.value && fromMinutes(proposed.value.from),
      proposedTo: proposed.value && fromMinutes(proposed.value.to),
      answerNote: input.note,
      answeredBy: input.answeredBy,
    }
    if ((await tx.timeRequest.count({ where: { id, ...data } })) > 0) return accept(null)
    await tx.timeRequest.update({ where: { id }, data })
    await writeHolds(tx, neighbourId, now)
    const by: Actor = { kind: "system", name: neighbourName }
    await audit(tx, by, `neighbour.answer_${input.answer}`, request, { name: input.answeredBy })
    return accept(null)
  })
