import { clock } from "@/lib/platform/clock"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"

// Somebody is absent or replaced, loses the mandate, or dies.

import { expect } from "vitest"
import { endMemberAction } from "@/app/(office)/directory/actions"
import { addMandateAction, removeMandateAction } from "@/app/(office)/events/[eventId]/attendance/actions"
import { decideAction, enterAnswerAction } from "@/app/(office)/events/[eventId]/notices/actions"
import { createAppointmentAction, removeAppointmentAction } from "@/app/(office)/rooms/actions"
import { settleWaitingAction } from "@/app/(office)/today/actions"
import { recordDeathAction } from "@/app/(office)/veterans/actions"
import { db } from "@/lib/platform/db"
import { repliesInput } from "@/lib/session/unit-receipts/schema"
import { takeReplies } from "@/lib/session/unit-receipts/store/replies"
import { inHistory } from "./publishing"
import type { Place } from "./reading"
import { atDesk, busiest, type Done, present, type Scene, type Step, sortsOf, step } from "./step"
import { byApi, fromPhone, press } from "./ways"

const LEAVE = { scope: "event", reason: "住院", approvedBy: "李秋实" }
const AWAY = { inDraft: true, isAway: true }
const REFUSED = { decision: "REFUSED", note: "须出席" }
export const YESTERDAY = "2027-01-11"

const chair = (scene: Scene): Place =>
  scene.pick(
    present(scene).filter((place) =>
      scene.reading.holdings.some(
        ({ sort, personId, eventId }) => sort === "chair" && personId === place.personId && eventId === scene.eventId,
      ),
    ),
  )
const onDuty = (scene: Scene): Place => busiest(scene, "STAFF", (place) => sortsOf(scene, place).has("shift"))
const substitute = ({ number }: Scene) => ({ substituteName: `欧阳替${number}`, substitutePost: "副主任" })
const copyOfNotice = async ({ id }: Place): Promise<string> =>
  (await db().noticeRecipient.findFirstOrThrow({ where: { participationId: id, notice: { title: "会议通知" } } })).id
const requestOf = async ({ id }: Place): Promise<string> =>
  (await db().presence.findFirstOrThrow({ where: { participationId: id, decision: "PENDING", endedAt: null } })).id

/** A colleague approves the request on the page of notices. It is taken back by a refusal. */
async function approved({ second }: Scene, who: Place): Promise<Done> {
  const presenceId = await requestOf(who)
  await press(second, decideAction, { presenceId, decision: "APPROVED" })
  return { about: [who.personId], ...AWAY, undo: () => press(second, decideAction, { presenceId, ...REFUSED }) }
}

async function entered(scene: Scene, who: Place, answer: object): Promise<Done> {
  await press(scene.organiser, enterAnswerAction, { recipientId: await copyOfNotice(who), reason: "住院", ...answer })
  return approved(scene, who)
}

async function byReceipt({ token, eventId, second }: Scene, { personId }: Place, answer: object): Promise<Done> {
  const { id } = await byApi(token, "POST /receipts", { personId, eventId, reason: "住院", ...answer })
  await byApi(token, `POST /receipts/${id}/decisions`, { decision: "APPROVED", decidedBy: second.name })
  return {
    about: [personId],
    ...AWAY,
    undoSeatsAgain: true,
    undo: () => byApi(token, "POST /receipts", { personId, eventId, answer: "ATTEND" }),
  }
}

/** The request from a phone is approved by `approve`, and the person withdraws it there. */
async function askedByPhone(
  who: Place,
  scope: string,
  approve: (presenceId: string) => Promise<unknown>,
): Promise<Done> {
  await fromPhone(who.id, "leave", { scope, reason: "住院", version: "0" })
  const presenceId = await requestOf(who)
  await approve(presenceId)
  return { about: [who.personId], ...AWAY, undo: () => fromPhone(who.id, "withdraw-leave", { presenceId }) }
}

/** Follows the button of a line on Today to the desk, and confirms there without typing anything. */
async function fromToday(scene: Scene, code: string, id: string, who: Place): Promise<Done> {
  const lines = await waitingFor(scene.organiser, clock.now())
  const { href, leadsTo = href } = lines.find((line) => line.code === code && line.id === id)
  const address = Object.fromEntries(new URL(leadsTo, "http://huiwu.test").searchParams)
  return atDesk(scene, { scope: "event", ...address }, who)
}

async function resigns(scene: Scene, { id: participationId, personId }: Place): Promise<Done> {
  const { organiser, eventId } = scene
  const resigned = { cause: "resigned", day: "2027-01-12", time: "09:45", basis: "常委会公告" }
  await press(organiser, addMandateAction, { eventId, participationId, ...resigned })
  const { id: changeId } = await db().mandateChange.findFirstOrThrow({ where: { participationId } })
  return { about: [personId], undo: () => press(organiser, removeMandateAction, { eventId, changeId }) }
}

export const membershipOf = async ({ bodyId }: Scene, { personId }: Place): Promise<string> =>
  (await db().bodyMember.findFirstOrThrow({ where: { bodyId, personId } })).id
/** An import leaves alone what was changed by hand, so three deputies are kept for it. */
export const isForImports = ({ email }: Place): boolean => /^person2[789]@/.test(email)
/** A deputy of the first list. Without `wanted` they sit in the hall, because seating a rostrum anew takes long. */
export const member = (
  scene: Scene,
  wanted: (place: Place) => boolean = (place) => place.rank === null && !isForImports(place),
): Place => busiest(scene, "DEPUTY", (place) => place.email.startsWith("person") && wanted(place))

export const ABSENCE_STEPS: readonly Step[] = [
  step("absent", "desk", "a chair", (scene) => atDesk(scene, { what: "leave", ...LEAVE }, chair(scene))),
  step("absent", "desk", "somebody on duty", (scene) => atDesk(scene, { what: "leave", ...LEAVE }, onDuty(scene))),
  step("absent", "form", "somebody on duty", (scene) => entered(scene, onDuty(scene), { answer: "LEAVE" })),
  step("absent", "import", "a unit's receipt", async (scene) => {
    const who = member(scene)
    const lines = [{ participationId: who.id, answer: "LEAVE", reason: "住院" }]
    const input = repliesInput.parse({ eventId: scene.eventId, lines })
    expect(await editPlan(takeReplies)(scene.organiser, input, clock.now())).toMatchObject({ ok: true })
    return approved(scene, who)
  }),
  step("absent", "phone", "a chair, from the meeting", (scene) => {
    const who = chair(scene)
    const { meetingId } = scene.reading.holdings.find(
      ({ sort, personId, eventId }) => sort === "chair" && personId === who.personId && eventId === scene.eventId,
    )
    return askedByPhone(who, `meeting:${meetingId}`, (presenceId) =>
      press(scene.second, decideAction, { presenceId, decision: "APPROVED" }),
    )
  }),
  step("absent", "Today", "a deputy, at the desk", async (scene) => {
    const who = member(scene)
    await fromPhone(who.id, "leave", { scope: "event", reason: "住院", version: "0" })
    const done = await fromToday(scene, "leave_to_decide", await requestOf(who), who)
    // The undo lets the request wait again.
    const withdraw = async () => fromPhone(who.id, "withdraw-leave", { presenceId: await requestOf(who) })
    return { ...done, undo: () => done.undo().then(withdraw) }
  }),
  step("absent", "Today", "somebody without a seat", (scene) =>
    askedByPhone(
      busiest(scene, "STAFF", (place) => !sortsOf(scene, place).has("seat")),
      "event",
      (id) => press(scene.second, settleWaitingAction, { code: "leave_to_decide", id }),
    ),
  ),
  step("absent", "appointment", "a deputy, for a week", async (scene) => {
    const { personId } = member(scene)
    const week = { day: "2027-01-12", from: "11:00", endDay: "2027-01-19", to: "18:00" }
    const absence = { personId, title: "住院", ...week, absent: true, approvedBy: "李秋实" }
    const { id: holdId } = await press(scene.organiser, createAppointmentAction, absence)
    return { about: [personId], ...AWAY, undo: () => press(scene.organiser, removeAppointmentAction, { holdId }) }
  }),
  step("absent", "API", "a deputy", (scene) => byReceipt(scene, member(scene), { answer: "LEAVE" })),

  step("replaced", "desk", "an observer", (scene) => {
    const { substituteName: name, substitutePost: post } = substitute(scene)
    const happened = { what: "substitute", ...LEAVE, name, post, email: `new${scene.number}@example.cn` }
    return atDesk(scene, happened, busiest(scene, "OBSERVER"))
  }),
  step("replaced", "form", "an observer", (scene) =>
    entered(scene, busiest(scene, "OBSERVER"), { answer: "SUBSTITUTE", ...substitute(scene) }),
  ),
  step("replaced", "phone", "an observer", async (scene) => {
    const who = busiest(scene, "OBSERVER", ({ email }) => email.startsWith("person"))
    const answer = { answer: "SUBSTITUTE", reason: "出差", ...substitute(scene) }
    await fromPhone(who.id, "answer", { recipientId: await copyOfNotice(who), version: "0", ...answer })
    return approved(scene, who)
  }),
  step("replaced", "API", "an observer", (scene) =>
    byReceipt(scene, busiest(scene, "OBSERVER"), { answer: "SUBSTITUTE", ...substitute(scene) }),
  ),

  step("mandateLost", "form", "a resignation", (scene) => resigns(scene, member(scene))),
  step("mandateLost", "Today", "a resignation, at the desk", async (scene) => {
    const who = member(scene)
    const resigned = await resigns(scene, who)
    const done = await fromToday(scene, "out_of_office", who.id, who)
    return { ...done, undo: () => done.undo().then(resigned.undo) }
  }),
  step("mandateLost", "directory", "a membership ends", async (scene) => {
    const memberId = await membershipOf(scene, member(scene))
    return {
      undo: await inHistory(scene, () => press(scene.organiser, endMemberAction, { memberId, untilDay: YESTERDAY })),
    }
  }),
  step("mandateLost", "API", "a membership ends", async (scene) => {
    const line = `PATCH /memberships/${await membershipOf(scene, member(scene))}`
    await byApi(scene.token, line, { untilDay: YESTERDAY })
    return { undo: () => byApi(scene.token, line, { untilDay: null }) }
  }),

  step("died", "form", "a veteran", async (scene) => {
    const { personId } = busiest(scene, "INVITED", ({ email }) => email.startsWith("person"))
    const death = { personId, day: "2027-01-12" }
    return { about: [personId], undo: await inHistory(scene, () => press(scene.organiser, recordDeathAction, death)) }
  }),
]
