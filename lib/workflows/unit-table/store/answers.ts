import type { Writing } from "@/lib/core/contracts/change"
import { decidePresenceIn } from "@/lib/core/leave/store/decide"
import { endLeave } from "@/lib/core/leave/store/request"
import { recordGroupReplies } from "@/lib/core/notices/store/group-replies"
import { withdrawRounds } from "@/lib/core/notices/store/withdraw"
import { WHOLE_EVENT } from "@/lib/core/presence/rules/scope"
import { type AnswerFields, answerFields } from "@/lib/core/presence/schema"
import { lockPresence, sayPresence } from "@/lib/core/presence/store/say"
import { officeLocale } from "@/lib/kernel/office-profile"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { wordsFor } from "@/lib/platform/messages"

async function say(
  { tx, actor, event, now }: Writing,
  id: string,
  fields: AnswerFields,
): Promise<Outcome<{ presenceId: string }>> {
  const person = await lockPresence(tx, event.id, id)
  if (!person) return refuse({ code: "no_such_person" })
  return sayPresence(tx, actor, person, { about: { ...WHOLE_EVENT, noticeId: null }, fields, seenVersion: null }, now)
}

const absencesOf = ({ tx }: Writing, participationId: string) =>
  tx.presence.findMany({ where: { participationId, answer: { not: "ATTEND" }, noticeId: null, endedAt: null } })

/** Grants a place leave, or approves its request. Where somebody else has to approve it, it waits for them. */
export async function grantLeave(writing: Writing, id: string, given: string): Promise<Outcome<unknown>> {
  const { tx, actor, now } = writing
  const asked = (await absencesOf(writing, id)).find(
    ({ answer, decision, reason }) => answer === "LEAVE" && decision === "PENDING" && ["", reason].includes(given),
  )
  const reason = given || wordsFor(officeLocale(), "unitTable")("noReason")
  const request = asked
    ? accept({ presenceId: asked.id })
    : await say(writing, id, answerFields.parse({ answer: "LEAVE", reason }))
  if (!request.ok) return request
  const decided = await decidePresenceIn(tx, actor, request.value.presenceId, { decision: "APPROVED", note: "" }, now)
  if (asked) return decided
  // The office has entered what the unit told it, so the actor is not the approver, and there is no decision to pass on.
  await tx.presence.updateMany({
    where: { id: request.value.presenceId, decision: "APPROVED", selfApproved: false },
    data: { decidedByName: "", enteredByName: actor.name },
  })
  await withdrawRounds(tx, [`decision:${request.value.presenceId}`])
  return accept(null)
}

/** Ends a place's leave and its requests. Returns whether it had any. */
export async function endAbsences(writing: Writing, participationId: string): Promise<Outcome<boolean>> {
  const { tx, actor, event, now } = writing
  const absences = await absencesOf(writing, participationId)
  for (const { id } of absences) {
    const ended = await endLeave(tx, actor, { eventId: event.id, participationId }, id, now)
    if (!ended.ok) return ended
  }
  return accept(absences.length > 0)
}

export const confirmAttendance = (writing: Writing, id: string): Promise<Outcome<unknown>> =>
  say(writing, id, answerFields.parse({ answer: "ATTEND" }))

/** Whoever replies in the group chat has the notice, unless a later change has yet to reach them. */
export async function recordHeard({ tx, now }: Writing, ids: readonly string[]): Promise<void> {
  const behind = await recordGroupReplies(tx, [...ids], now)
  await tx.noticeRecipient.updateMany({
    where: {
      participationId: { in: ids.filter((id) => !behind.has(id)) },
      notice: { kind: "PUBLISHED" },
      readAt: null,
    },
    data: { readAt: now },
  })
}
