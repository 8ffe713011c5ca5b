import type { EventState, Named, Writing } from "@/lib/core/contracts/change"
import { decidePresenceIn } from "@/lib/core/leave/store/decide"
import { putSubstitute } from "@/lib/core/people/store/substitute"
import { namedSubstitute, needsSubstitutePost } from "@/lib/core/presence/rules/answer"
import type { PresenceScope } from "@/lib/core/presence/rules/scope"
import { detailedAnswerFields } from "@/lib/core/presence/schema"
import { recordAbsence, recordBarred } from "@/lib/core/presence/store/record"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { type AbsenceInput, type EnteredAbsence, loadEnteredAbsence } from "../queries/entered-absence"
import { type LeaveRequest, needsOtherApprover } from "../queries/requests"
import type { Facts } from "../rules/record"
import { touchedOf } from "../rules/touched"

type Written = Outcome<Partial<Facts>>

async function approveRequest(
  { tx, actor, event, now }: Writing,
  request: LeaveRequest,
  approvedBy: string,
): Promise<Written> {
  if (approvedBy === "" && (await needsOtherApprover(actor, event, request, tx)))
    return refuse({ code: "needs_approver", input: "approvedBy" })
  const approved = await decidePresenceIn(
    tx,
    actor,
    request.id,
    { decision: "APPROVED", note: "", decidedBy: approvedBy },
    now,
  )
  if (!approved.ok) return approved
  const { substituteId: id, substituteName: name } = await tx.presence.findUniqueOrThrow({ where: { id: request.id } })
  return accept({
    presenceId: request.id,
    wasRequest: true,
    reason: request.reason,
    approvedBy: approvedBy || actor.name,
    newcomer: id ? { id, name } : null,
  })
}

async function enterLeave(
  { tx, actor, event, now }: Writing,
  happened: AbsenceInput,
  scope: PresenceScope,
): Promise<Written> {
  const { who: participationId, reason, approvedBy } = happened
  const substitute = happened.what === "substitute" ? happened : null
  if (substitute?.post === "" && needsSubstitutePost(event))
    return refuse({ code: "substitute_needs_name", input: "post" })
  const fields = detailedAnswerFields.parse({
    answer: substitute ? "SUBSTITUTE" : "LEAVE",
    reason,
    substituteName: substitute?.name,
    substitutePost: substitute?.post,
    substitutePhone: substitute?.phone,
    substituteEmail: substitute?.email,
    substituteDiet: substitute?.diet,
    substituteAccessNeeds: substitute?.accessNeeds,
  })
  const needsApprover = event.settings.leaveNeedsSecondPerson
  const input = { eventId: event.id, participationId, scope, fields, approvedBy, needsApprover }
  const recorded = await recordAbsence(tx, actor, input, now)
  if (!recorded.ok) return recorded
  const { presenceId } = recorded.value
  if (!substitute) return accept({ presenceId, reason, approvedBy })
  const entered = namedSubstitute(await tx.presence.findUniqueOrThrow({ where: { id: presenceId } }))
  // The desk takes an address at every kind of event, also where the answer stores none.
  const put = await putSubstitute(tx, actor, participationId, { ...entered, email: entered.email || substitute.email })
  if (!put.ok) return put
  await tx.presence.update({ where: { id: presenceId }, data: { substituteId: put.value.id } })
  return accept({ presenceId, reason, approvedBy, newcomer: { id: put.value.id, name: substitute.name } })
}

function writeEntered(writing: Writing, happened: AbsenceInput, entered: EnteredAbsence): Promise<Written> | Written {
  const { tx, actor, event, now } = writing
  const { scope, bar, request, standingLeaveId, substitute } = entered
  if (request) return approveRequest(writing, request, happened.approvedBy)
  if (standingLeaveId)
    return accept({ standingLeaveId, newcomer: substitute?.id ? { id: substitute.id, name: substitute.name } : null })
  if (bar) return recordBarred(tx, actor, { eventId: event.id, participationId: happened.who, scope, bar }, now)
  return enterLeave(writing, happened, scope)
}

/** Writes who does not come and who comes instead, or approves their request. Leave that is approved already is not entered again. */
export async function writeAbsence(
  writing: Writing,
  state: EventState,
  happened: AbsenceInput,
  subject: Named,
): Promise<Outcome<Facts>> {
  const entered = await loadEnteredAbsence({ ...writing, state }, happened)
  if (!entered) return refuse({ code: "nothing_known" })
  const written = await writeEntered(writing, happened, entered)
  if (!written.ok) return written
  return accept({
    what: happened.what,
    subject,
    bar: entered.bar,
    meetings: entered.meetings.map(touchedOf),
    ...written.value,
  })
}
