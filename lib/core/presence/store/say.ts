import { writeAudit } from "@/lib/core/audit/store"
import type { Writing } from "@/lib/core/contracts/change"
import { isCalledOff, isPastReplies } from "@/lib/core/events/queries/closed"
import { takesDeclinesAtOnce } from "@/lib/core/events/rules/assembly"
import { hasEventBegun } from "@/lib/core/events/rules/under-way"
import { eventSettings } from "@/lib/core/events/schema"
import { markAsReply, raiseDraft } from "@/lib/core/events/store/draft"
import { recordOrigins, sourceOf } from "@/lib/core/people/store/origins"
import { removeSubstitute } from "@/lib/core/people/store/substitute"
import { recordWebhooks } from "@/lib/core/webhooks/store/record"
import type { Presence } from "@/lib/generated/prisma/client"
import { type Actor, actorId, isLinkHolder } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import type { Tx } from "@/lib/platform/db"
import { isSettledByMandate } from "../queries/bars"
import { type AnswerRefusal, decideAnswer, isAway, receiptStateOf } from "../rules/answer"
import { momentWithin } from "../rules/dated"
import { type PresenceScope, scopeOf, WHOLE_EVENT } from "../rules/scope"
import { type AnswerFields, SUBSTITUTE_FIELDS } from "../schema"

/** What an answer is about: the event or a part of it, or what a notice asks. */
export type About = (PresenceScope & { readonly noticeId: null }) | { readonly noticeId: string }
const columnsOf = (about: About) =>
  about.noticeId === null ? about : { ...about, meetingId: null, from: null, to: null }

/** Locks the person's answers until the transaction ends, and the event first, because an answer may change the plan. */
export async function lockPresence(tx: Tx, eventId: string, participationId: string) {
  await tx.$queryRaw`SELECT 1 FROM "Event" WHERE id = ${eventId} FOR NO KEY UPDATE`
  await tx.$queryRaw`SELECT 1 FROM "Participation" WHERE id = ${participationId} FOR NO KEY UPDATE`
  return tx.participation.findFirst({
    where: { id: participationId, eventId },
    select: {
      id: true,
      eventId: true,
      personId: true,
      category: true,
      person: { select: { name: true } },
      event: { select: { kind: true, bodyId: true, settings: true, startsOn: true, endsOn: true, zone: true } },
    },
  })
}
export type LockedPerson = NonNullable<Awaited<ReturnType<typeof lockPresence>>>

type Row = Pick<Presence, "id" | "answer" | "decision" | "substituteId" | "meetingId" | "from" | "to">

export type Answered = { eventId: string; presenceId: string; changed: boolean }

/** `seenVersion`: the published version that the answer is to. Null: the newest, as when somebody else enters it. */
type AnswerInput = {
  about: About
  fields: AnswerFields
  seenVersion: number | null
  /** The office has typed when the absence begins, which may be in the past. */
  hasOwnStart?: boolean
}

/**
 * Writes what somebody says about coming. It replaces what they said about the same before; asking for leave or a
 * substitute waits for a decision. Callers have locked the person and asked whether the actor may answer for them.
 */
export async function sayPresence(
  tx: Tx,
  actor: Actor,
  person: LockedPerson,
  input: AnswerInput,
  now: Date,
): Promise<Outcome<Answered, AnswerRefusal>> {
  const { about } = input
  // A reply from a calendar arrives in a job, which `editPlan` takes for the program's own edit.
  if (isLinkHolder(actor)) markAsReply(tx)
  if (about.noticeId === null && (await isCalledOff(person.eventId, tx))) return refuse({ code: "called_off" })
  // The office may still enter what it was told in time.
  if (about.noticeId === null && isLinkHolder(actor) && (await isPastReplies(person.eventId, about.meetingId, now, tx)))
    return refuse({ code: "replies_closed" })
  if (about.noticeId === null && (await isSettledByMandate(tx, person.id, scopeOf(columnsOf(about)), now)))
    return refuse({ code: "settled_by_mandate" })
  const answered = await writeAnswer(tx, actor, person, input, now)
  const event = { ...person.event, settings: eventSettings.parse(person.event.settings) }
  if (answered.ok && about.noticeId === null && input.fields.answer === "LEAVE" && takesDeclinesAtOnce(event))
    await acceptDecline(tx, person, answered.value.presenceId, now)
  return answered
}

/** Lets a no count without anybody's approval. */
export async function acceptDecline(tx: Tx, { eventId, personId }: LockedPerson, id: string, now: Date): Promise<void> {
  const data = { decision: "APPROVED", decidedAt: now } as const
  const { count } = await tx.presence.updateMany({ where: { id, decision: "PENDING" }, data })
  if (count === 0) return
  await raiseDraft(tx, eventId)
  await recordWebhooks(tx, [{ kind: "leave.decided", data: { eventId, personId, receiptId: id } }], now)
}

/** `sayPresence` for the desk, which also enters the absence of somebody who may not attend. */
export async function writeAnswer(
  tx: Tx,
  actor: Actor,
  person: LockedPerson,
  input: AnswerInput,
  now: Date,
): Promise<Outcome<Answered, AnswerRefusal>> {
  const { id: participationId, eventId } = person
  const about = columnsOf(input.about)
  const before = await tx.presence.findFirst({ where: { participationId, ...about, endedAt: null } })
  const decided = decideAnswer(before, input.fields, person.category, person.event)
  if (!decided.ok) return decided
  const { receipt, changed } = decided.value
  if (about.noticeId === null) await recordReplyOrigin(tx, actor, person, about, now)
  const seenVersion =
    input.seenVersion ?? (await tx.planVersion.aggregate({ where: { eventId }, _max: { number: true } }))._max.number
  if (before && !changed) {
    await tx.presence.update({ where: { id: before.id }, data: { seenVersion } })
    // Said again, it is no longer only their unit's word, which the unit could change.
    await tx.unitReply.updateMany({ where: { participationId, presenceId: before.id }, data: { presenceId: "" } })
    return accept({ eventId, presenceId: before.id, changed })
  }
  const isAboutComing = about.noticeId === null
  if (before) await end(tx, eventId, before, now, isAboutComing ? returnMoment(actor, person, before, now) : null)
  const beginsNow = isAboutComing && receipt.answer !== "ATTEND" && !input.hasOwnStart
  const moment = beginsNow ? momentWithin(scopeOf(about), person.event, now) : null
  // A request that is reworded while it waits keeps its beginning.
  const beginsAt = moment && before?.decision === "PENDING" ? before.beginsAt : moment
  const by = { saidAt: now, saidById: actorId(actor), saidByName: actor.name }
  const { id: presenceId } = await tx.presence.create({
    data: { participationId, ...about, ...receipt, ...by, seenVersion, beginsAt },
    select: { id: true },
  })
  await writeAudit(tx, actor, {
    eventId,
    action: "presence.answer",
    subject: { kind: "participation", id: participationId, title: person.person.name },
    before: { answer: before?.answer ?? "NONE" },
    after: {
      answer: receipt.answer,
      meetingId: about.meetingId,
      from: about.from?.toISOString() ?? null,
      to: about.to?.toISOString() ?? null,
    },
  })
  return accept({ eventId, presenceId, changed })
}

/** What somebody says about the whole event is their reply, which a file could replace. */
async function recordReplyOrigin(
  tx: Tx,
  actor: Actor,
  { id }: LockedPerson,
  { meetingId, from }: Pick<Presence, "meetingId" | "from">,
  now: Date,
): Promise<void> {
  if (meetingId === null && from === null) await recordOrigins(tx, [{ id, key: "reply" }], sourceOf(actor), now)
}

/** `now` if somebody comes back from leave that has begun. Only the office can take back leave whose time is over. */
export function returnMoment(actor: Actor, { event }: LockedPerson, row: Row, now: Date): Date | null {
  if (!isAway(receiptStateOf(row))) return null
  if (!isLinkHolder(actor)) return momentWithin(scopeOf(row), event, now)
  return row.meetingId === null && hasEventBegun(event, now) && (row.from === null || row.from < now) ? now : null
}

/** Ends an answer, with its audit row: the person comes. The absence still counts before `returnedAt`; without that it never was. */
export async function endPresence(
  tx: Tx,
  actor: Actor,
  locked: LockedPerson,
  row: Row & Pick<Presence, "noticeId">,
  now: Date,
  returnedAt: Date | null = null,
): Promise<void> {
  const { id, eventId, person } = locked
  if (row.noticeId === null) await recordReplyOrigin(tx, actor, locked, row, now)
  await end(tx, eventId, row, now, returnedAt)
  await writeAudit(tx, actor, {
    eventId,
    action: returnedAt ? "presence.return" : "presence.withdraw",
    subject: { kind: "participation", id, title: person.name },
    before: { answer: row.answer },
  })
}

/** After an absence has ended, the yes that it had replaced stands again. Returns whether there was one. */
export async function restoreYes(
  tx: Tx,
  { participationId, meetingId, from, to, noticeId }: Presence,
): Promise<boolean> {
  const where = { participationId, meetingId, from, to, noticeId }
  const rows = await tx.presence.findMany({ where, orderBy: [{ saidAt: "desc" }, { id: "desc" }] })
  const at = rows.findIndex(({ answer }) => answer === "ATTEND")
  const yes = rows[at]
  if (!yes?.endedAt || +yes.endedAt !== Number(rows[at - 1]?.saidAt)) return false
  await tx.presence.update({ where: { id: yes.id }, data: { endedAt: null } })
  return true
}

/** Ends approved leave, which stays as history, and puts its request back as it was made. Returns the id of that. */
export async function awaitAgain(
  tx: Tx,
  actor: Actor,
  person: LockedPerson,
  row: Presence,
  now: Date,
): Promise<string> {
  await end(tx, person.eventId, row, now, null)
  const about = pick(row, ["participationId", "meetingId", "from", "to", "answer", "reason", "endorsedBy"])
  const substitute = pick(row, SUBSTITUTE_FIELDS)
  const by = pick(row, ["saidAt", "saidById", "saidByName", "seenVersion", "beginsAt"])
  const { id } = await tx.presence.create({
    data: { ...about, ...substitute, ...by, decision: "PENDING" },
    select: { id: true },
  })
  await tx.unitReply.updateMany({ where: { participationId: person.id, presenceId: row.id }, data: { presenceId: id } })
  await writeAudit(tx, actor, {
    eventId: person.eventId,
    action: "presence.decide",
    subject: { kind: "participation", id: person.id, title: person.person.name },
    before: { decision: row.decision },
    after: { answer: row.answer, decision: "PENDING", _part: row.id },
  })
  return id
}

/**
 * The row is kept as history. After an approved absence the person has to be planned for again, so the draft gets a new
 * revision, and the substitute leaves the list.
 */
async function end(tx: Tx, eventId: string, row: Row, now: Date, returnedAt: Date | null): Promise<void> {
  const wasAway = isAway(receiptStateOf(row))
  await tx.presence.update({ where: { id: row.id }, data: { endedAt: now, ...(returnedAt && { returnedAt }) } })
  if (wasAway) await raiseDraft(tx, eventId)
  if (row.substituteId !== null) await removeSubstitute(tx, row.substituteId, now)
}

/** For the undo of leave from which the person has returned already: it never was. */
export async function forgetReturnedLeave(tx: Tx, eventId: string, id: string, now: Date): Promise<void> {
  const [row] = await tx.presence.updateManyAndReturn({
    where: { id, returnedAt: { not: null } },
    data: { returnedAt: null },
  })
  if (row) await raiseDraft(tx, eventId)
  if (row?.substituteId) await removeSubstitute(tx, row.substituteId, now)
}

/** Runs `work`, for which this person has no approved absence. Afterwards their answers are as before. */
export async function supposeBack<T>(tx: Tx, participationId: string, now: Date, work: () => Promise<T>): Promise<T> {
  const setAside = await tx.presence.updateManyAndReturn({
    where: { participationId, decision: "APPROVED", endedAt: null },
    data: { endedAt: now },
    select: { id: true },
  })
  const result = await work()
  await tx.presence.updateMany({ where: { id: { in: setAside.map(({ id }) => id) } }, data: { endedAt: null } })
  return result
}

/** Runs `work`, for which these people are on leave from the whole event. Afterwards their answers are as before. */
export async function supposeAway(
  { tx, actor, event, now }: Writing,
  ids: readonly string[],
  work: () => Promise<void>,
): Promise<void> {
  // Only one answer about the whole event can stand.
  const standing = await tx.presence.findMany({
    where: { participationId: { in: [...ids] }, ...WHOLE_EVENT, noticeId: null, endedAt: null },
  })
  const away = new Set(standing.filter((row) => isAway(receiptStateOf(row))).map((row) => row.participationId))
  const setAside = { id: { in: standing.flatMap(({ id, participationId }) => (away.has(participationId) ? [] : id)) } }
  await tx.presence.updateMany({ where: setAside, data: { endedAt: now } })
  const leave = { answer: "LEAVE", decision: "APPROVED", beginsAt: momentWithin(WHOLE_EVENT, event, now) } as const
  const by = { saidAt: now, saidById: actorId(actor), saidByName: actor.name }
  const entered = await tx.presence.createManyAndReturn({
    data: ids.filter((id) => !away.has(id)).map((participationId) => ({ participationId, ...leave, ...by })),
    select: { id: true },
  })
  await work()
  await tx.presence.deleteMany({ where: { id: { in: entered.map(({ id }) => id) } } })
  await tx.presence.updateMany({ where: setAside, data: { endedAt: null } })
}
