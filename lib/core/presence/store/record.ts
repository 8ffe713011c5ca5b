import { writeAudit } from "@/lib/core/audit/store"
import { raiseDraft } from "@/lib/core/events/store/draft"
import type { OwnApprovalRefusal } from "@/lib/core/office/queries/own-approval"
import { recordWebhooks } from "@/lib/core/webhooks/store/record"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { officeLocale } from "@/lib/kernel/office-profile"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { checkOwnLeave } from "../queries/own-leave"
import type { AnswerRefusal } from "../rules/answer"
import type { PresenceScope } from "../rules/scope"
import { type AnswerFields, answerFields, type Bar } from "../schema"
import { lockPresence, writeAnswer } from "./say"

export type RecordRefusal =
  | AnswerRefusal
  | OwnApprovalRefusal
  | { readonly code: "no_such_person" }
  | { readonly code: "needs_approver"; readonly input: "approvedBy" }

type Input = {
  eventId: string
  participationId: string
  scope: PresenceScope
  fields: AnswerFields
  /** Who approved it: the leader's name. "" = nobody is named. */
  approvedBy: string
  /** Whether somebody must be named. */
  needsApprover: boolean
}

/**
 * Enters leave or a substitute that has been approved already, for the caller's transaction. The substitute is put on the
 * list by the caller. Returns the id of the answer.
 */
export async function recordAbsence(
  tx: Tx,
  actor: Actor,
  { eventId, participationId, scope, fields, approvedBy, needsApprover }: Input,
  now: Date,
): Promise<Outcome<{ presenceId: string }, RecordRefusal>> {
  if (needsApprover && approvedBy === "") return refuse({ code: "needs_approver", input: "approvedBy" })
  const person = await lockPresence(tx, eventId, participationId)
  if (!person) return refuse({ code: "no_such_person" })
  const own = await checkOwnLeave(tx, actor, person, approvedBy)
  if (!own.ok) return own
  const about = { ...scope, noticeId: null }
  const receipt = await writeAnswer(tx, actor, person, { about, fields, seenVersion: null }, now)
  if (!receipt.ok) return receipt
  const { presenceId } = receipt.value
  const names = { decidedByName: approvedBy || null, enteredByName: approvedBy === actor.name ? "" : actor.name }
  await tx.presence.update({
    where: { id: presenceId },
    data: { decision: "APPROVED", decidedById: actorId(actor), ...names, ...own.value, decidedAt: now },
  })
  await raiseDraft(tx, eventId)
  const data = { eventId, personId: person.personId, receiptId: presenceId }
  await recordWebhooks(tx, [{ kind: "leave.decided", data }], now)
  await writeAudit(tx, actor, {
    eventId,
    action: "presence.decide",
    subject: { kind: "participation", id: participationId, title: person.person.name },
    after: { answer: fields.answer, decision: "APPROVED", approvedBy },
  })
  return accept({ presenceId })
}

/** Takes somebody who may not attend out of the plan. Nobody approves that, so no approval is logged or pushed to other programs. */
export async function recordBarred(
  tx: Tx,
  actor: Actor,
  { eventId, participationId, scope, bar }: Pick<Input, "eventId" | "participationId" | "scope"> & { bar: Bar },
  now: Date,
): Promise<Outcome<{ presenceId: string }, RecordRefusal>> {
  const person = await lockPresence(tx, eventId, participationId)
  if (!person) return refuse({ code: "no_such_person" })
  const fields = answerFields.parse({ answer: "LEAVE", reason: wordsFor(officeLocale(), "presence")(`bars.${bar}`) })
  const about = { ...scope, noticeId: null }
  const receipt = await writeAnswer(tx, actor, person, { about, fields, seenVersion: null }, now)
  if (!receipt.ok) return receipt
  const { presenceId } = receipt.value
  await tx.presence.update({
    where: { id: presenceId },
    data: { decision: "APPROVED", decidedById: actorId(actor), decidedAt: now },
  })
  await raiseDraft(tx, eventId)
  return accept({ presenceId })
}
