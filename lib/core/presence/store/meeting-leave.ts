import { writeAudit } from "@/lib/core/audit/store"
import type { Writing } from "@/lib/core/contracts/change"
import { raiseDraft } from "@/lib/core/events/store/draft"
import { recordWebhooks } from "@/lib/core/webhooks/store/record"
import type { Presence } from "@/lib/generated/prisma/client"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { checkOwnLeave } from "../queries/own-leave"
import { answerFields } from "../schema"
import { type RecordRefusal, recordAbsence } from "./record"
import { endPresence, lockPresence } from "./say"

/** Ids of Presence rows: leave from one meeting, and the answer about that meeting which it has replaced. */
export type MeetingLeave = { readonly presenceId: string; readonly formerId: string | null }

type Input = {
  readonly participationId: string
  readonly meetingId: string
  /** Somebody who is on the list already. */
  readonly substitute: { readonly id: string; readonly name: string; readonly post: string } | null
  readonly reason: string
  readonly approvedBy: string
}

const standingAnswer = (tx: Tx, participationId: string, meetingId: string | null): Promise<Presence | null> =>
  tx.presence.findFirst({ where: { participationId, meetingId, from: null, noticeId: null, endedAt: null } })

/** Enters approved leave from one meeting, in a row of its own so that it can be taken back. Callers check permissions. */
export async function recordMeetingLeave(
  { tx, actor, event, now }: Writing,
  { participationId, meetingId, substitute, reason, approvedBy }: Input,
): Promise<Outcome<MeetingLeave, RecordRefusal>> {
  const former = await standingAnswer(tx, participationId, meetingId)
  if (former) await tx.presence.update({ where: { id: former.id }, data: { endedAt: now } })
  const fields = answerFields.parse({
    answer: substitute ? "SUBSTITUTE" : "LEAVE",
    reason: reason || former?.reason,
    substituteName: substitute?.name,
    substitutePost: substitute?.post,
  })
  const scope = { meetingId, from: null, to: null }
  const needsApprover = event.settings.leaveNeedsSecondPerson
  const input = { eventId: event.id, participationId, scope, fields, approvedBy, needsApprover }
  const recorded = await recordAbsence(tx, actor, input, now)
  if (!recorded.ok) return recorded
  const { presenceId } = recorded.value
  if (substitute) await tx.presence.update({ where: { id: presenceId }, data: { substituteId: substitute.id } })
  return accept({ presenceId, formerId: former?.id ?? null })
}

/** Ends the leave and brings back the former answer. Leave that has ended meanwhile is left alone. Callers check permissions. */
export async function undoMeetingLeave(
  { tx, actor, event, now }: Writing,
  { presenceId, formerId }: MeetingLeave,
): Promise<Outcome<null>> {
  const row = await tx.presence.findFirst({ where: { id: presenceId, endedAt: null } })
  const person = row && (await lockPresence(tx, event.id, row.participationId))
  if (!row || !person) return accept(null)
  await endPresence(tx, actor, person, row, now)
  if (formerId) await tx.presence.updateMany({ where: { id: formerId }, data: { endedAt: null } })
  return accept(null)
}

/** Lets the leave stand again. Refuses `changed_since` if the person has answered anew since its undo. Callers check permissions. */
export async function redoMeetingLeave(
  { tx, actor, event, now }: Writing,
  { presenceId, formerId }: MeetingLeave,
): Promise<Outcome<null>> {
  const row = await tx.presence.findUnique({ where: { id: presenceId } })
  const person = row && (await lockPresence(tx, event.id, row.participationId))
  if (!row || !person) return refuse({ code: "no_such_person" })
  const subject = { kind: "participation", id: person.id, title: person.person.name }
  const standing = await standingAnswer(tx, person.id, row.meetingId)
  if (row.decision !== "APPROVED" || (standing && standing.id !== formerId))
    return refuse({ code: "changed_since", ...subject })
  const approvedBy = row.decidedByName ?? ""
  const own = await checkOwnLeave(tx, actor, person, approvedBy)
  if (!own.ok) return own
  if (standing) await tx.presence.update({ where: { id: standing.id }, data: { endedAt: now } })
  await tx.presence.update({ where: { id: presenceId }, data: { endedAt: null } })
  await raiseDraft(tx, event.id)
  const data = { eventId: event.id, personId: person.personId, receiptId: presenceId }
  await recordWebhooks(tx, [{ kind: "leave.decided", data }], now)
  const after = { answer: row.answer, decision: "APPROVED", approvedBy }
  await writeAudit(tx, actor, { eventId: event.id, action: "presence.decide", subject, after })
  return accept(null)
}
