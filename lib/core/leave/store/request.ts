import { withdrawRounds } from "@/lib/core/notices/store/withdraw"
import { isSettledByMandate } from "@/lib/core/presence/queries/bars"
import type { AnswerRefusal } from "@/lib/core/presence/rules/answer"
import { type PresenceScope, scopeOf, scopeOfPart, WHOLE_EVENT } from "@/lib/core/presence/rules/scope"
import {
  type AnswerFields,
  answerFields,
  detailedAnswerFields,
  type LeaveFields,
  type LeavePart,
} from "@/lib/core/presence/schema"
import {
  endPresence,
  lockPresence,
  restoreYes,
  returnMoment,
  sayPresence,
  writeAnswer,
} from "@/lib/core/presence/store/say"
import { type Actor, type DelegateActor, isLinkHolder } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"

export type LeaveRefusal =
  | AnswerRefusal
  | { readonly code: "no_such_event" }
  | { readonly code: "no_such_meeting" }
  | { readonly code: "no_such_day" }

/**
 * Asks for leave for somebody whom the delegate may answer for: from the event, from one meeting, for a day or for half of it, perhaps
 * with a substitute. Asking again for the same changes the reason; a refused request is open again. Somebody who asks leave for a part comes to the rest,
 * so the question about the event is answered with it. `version`: the published version they saw.
 */
export async function writeLeave(
  tx: Tx,
  delegate: DelegateActor,
  participationId: string,
  { scope: part, ...given }: LeaveFields & Partial<AnswerFields>,
  version: number | null,
  now: Date,
): Promise<Outcome<{ eventId: string }, LeaveRefusal>> {
  const { eventId } = delegate
  const person = await lockPresence(tx, eventId, participationId)
  if (!person) return refuse({ code: "no_such_event" })
  const scope = await scopeIn(tx, eventId, part)
  if (!scope.ok) return scope
  const input = { about: { ...scope.value, noticeId: null }, seenVersion: version }
  const fields = detailedAnswerFields.parse({ answer: "LEAVE", ...given })
  const receipt = await sayPresence(tx, delegate, person, { ...input, fields }, now)
  if (!receipt.ok || part.part === "event") return receipt
  const about = { ...WHOLE_EVENT, noticeId: null }
  const known = await tx.presence.findFirst({ where: { participationId, ...about, endedAt: null } })
  const rest = answerFields.parse({ answer: "ATTEND" })
  if (!known) await sayPresence(tx, delegate, person, { about, fields: rest, seenVersion: version }, now)
  return accept({ eventId })
}

/** `writeLeave` for the delegate alone. */
export const askLeave = (
  delegate: DelegateActor,
  fields: LeaveFields & Partial<AnswerFields>,
  version: number | null,
  now: Date,
): ReturnType<typeof writeLeave> =>
  inTransaction((tx) => writeLeave(tx, delegate, delegate.participationId, fields, version, now))

async function scopeIn(
  tx: Tx,
  eventId: string,
  part: LeavePart,
): Promise<Outcome<PresenceScope, { readonly code: "no_such_meeting" } | { readonly code: "no_such_day" }>> {
  const event = await tx.event.findUniqueOrThrow({ where: { id: eventId } })
  const scope = scopeOfPart(part, event)
  if (!scope) return refuse({ code: "no_such_day" })
  const { meetingId: id } = scope
  const known = id === null || (await tx.meeting.findFirst({ where: { id, eventId }, select: { id: true } }))
  return known ? accept(scope) : refuse({ code: "no_such_meeting" })
}

/** Takes back the delegate's own request or leave: they come. Refuses those of others as not found. */
export const withdrawLeave = (delegate: DelegateActor, presenceId: string, now: Date): Promise<Ended> =>
  inTransaction((tx) => endLeave(tx, delegate, delegate, presenceId, now))

type Ended = Outcome<{ eventId: string; isReturn: boolean }, { readonly code: "no_such_leave" | "settled_by_mandate" }>

/** Ends a person's request or leave. What has passed of it stays leave. Callers check permissions. */
export async function endLeave(
  tx: Tx,
  actor: Actor,
  { eventId, participationId }: Pick<DelegateActor, "eventId" | "participationId">,
  presenceId: string,
  now: Date,
): Promise<Ended> {
  const person = await lockPresence(tx, eventId, participationId)
  const row = await tx.presence.findFirst({ where: { id: presenceId, participationId, endedAt: null } })
  if (!person || !row || row.answer === "ATTEND") return refuse({ code: "no_such_leave" })
  if (row.decision === "APPROVED" && (await isSettledByMandate(tx, participationId, scopeOf(row), now)))
    return refuse({ code: "settled_by_mandate" })
  await endPresence(tx, actor, person, row, now, returnMoment(actor, person, row, now))
  await withdrawRounds(tx, [`leave:${row.id}`, `decision:${row.id}`])
  const about = { ...WHOLE_EVENT, noticeId: null }
  const hostsNo = {
    ...about,
    answer: "LEAVE",
    endedAt: null,
    participation: { guests: { some: { id: participationId } } },
  } as const
  const isWhole = row.meetingId === null && row.from === null && row.noticeId === null
  // The office cannot say yes for somebody, as that would count as their receipt. But a guest would again have the no of their host.
  if (isWhole && (isLinkHolder(actor) || (await tx.presence.count({ where: hostsNo })) > 0))
    await writeAnswer(
      tx,
      actor,
      person,
      { about, fields: answerFields.parse({ answer: "ATTEND" }), seenVersion: null },
      now,
    )
  else await restoreYes(tx, row)
  return accept({ eventId, isReturn: row.decision === "APPROVED" && row.beginsAt !== null })
}
