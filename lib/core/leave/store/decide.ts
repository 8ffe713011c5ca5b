import { writeAudit } from "@/lib/core/audit/store"
import { absenceListener } from "@/lib/core/contracts/absences"
import { eventFor } from "@/lib/core/events/queries/access"
import type { EventHead } from "@/lib/core/events/schema"
import { raiseDraft } from "@/lib/core/events/store/draft"
import type { OwnApprovalRefusal } from "@/lib/core/office/queries/own-approval"
import type { ValueRefusal } from "@/lib/core/people/rules/clean"
import { putSubstitute, removeSubstitute } from "@/lib/core/people/store/substitute"
import { mayDecidePresence } from "@/lib/core/presence/policy"
import { checkOwnLeave } from "@/lib/core/presence/queries/own-leave"
import { isAway, receiptStateOf } from "@/lib/core/presence/rules/answer"
import { leaveWords } from "@/lib/core/presence/rules/leave-words"
import { partOf, scopeOf } from "@/lib/core/presence/rules/scope"
import type { DecisionFields } from "@/lib/core/presence/schema"
import { lockPresence } from "@/lib/core/presence/store/say"
import { recordWebhooks } from "@/lib/core/webhooks/store/record"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { leaveMarks } from "../queries/marks"
import { tellDecision } from "./tell-decision"

export type DecideRefusal =
  | { readonly code: "no_such_leave" }
  | { readonly code: "not_allowed" }
  | { readonly code: "entered_by_yourself" }
  | { readonly code: "refusal_needs_reason" | "leave_needs_head" }
  | { readonly code: "leave_needs_approver"; readonly name: string }
  | OwnApprovalRefusal
  | ValueRefusal

/** `decidedBy`: somebody else, whose decision the actor enters. */
type Decided = DecisionFields & { readonly decidedBy?: string }

export const requestRow = (tx: Tx, id: string) =>
  tx.presence.findFirst({
    where: { id, endedAt: null, decision: { not: null } },
    include: {
      meeting: { select: { title: true } },
      participation: { select: { eventId: true, personId: true, person: { select: { name: true, email: true } } } },
    },
  })
type Request = NonNullable<Awaited<ReturnType<typeof requestRow>>>

/**
 * Approves or refuses leave or a substitute, for the event or a part of it. A refusal needs a reason. An approved
 * substitute is put on the event's list. The person sees the decision on their page at once and gets a mail, if they have
 * an address. A decision can be changed. Unless the event allows it, nobody decides on what they entered
 * for somebody else. Long leave is approved by the user whom the event names for it. With `decidedBy` the actor
 * only enters what a leader has decided, as in a late change.
 */
export const decidePresence = (
  actor: Actor,
  presenceId: string,
  decided: Decided,
  now: Date,
): Promise<Outcome<{ eventId: string }, DecideRefusal>> =>
  inTransaction((tx) => decidePresenceIn(tx, actor, presenceId, decided, now))

/** The same in the caller's transaction. If it refuses to decide on leave, it has written nothing. */
export async function decidePresenceIn(
  tx: Tx,
  actor: Actor,
  presenceId: string,
  { decision, note, decidedBy = "" }: Decided,
  now: Date,
): Promise<Outcome<{ eventId: string }, DecideRefusal>> {
  const seen = await requestRow(tx, presenceId)
  const access = seen && (await eventFor(actor, seen.participation.eventId, tx))
  if (!seen || !access) return refuse({ code: "no_such_leave" })
  if (!mayDecidePresence(actor, access.membership)) return refuse({ code: "not_allowed" })
  const { event } = access
  await lockPresence(tx, event.id, seen.participationId)
  // It may have been taken back meanwhile.
  const row = await requestRow(tx, presenceId)
  if (!row) return refuse({ code: "no_such_leave" })
  const isEntered = decidedBy !== "" && decidedBy !== actor.name
  if (event.settings.leaveNeedsSecondPerson && row.saidById === actorId(actor) && !isEntered)
    return refuse({ code: "entered_by_yourself" })
  if (decision === "REFUSED" && note === "") return refuse({ code: "refusal_needs_reason" })
  const { approver, awaitsHead } = (await leaveMarks(event, tx)).get(row.id) ?? {}
  if (decision === "APPROVED" && awaitsHead) return refuse({ code: "leave_needs_head" })
  // What the approver entered for somebody needs a second person all the same.
  const isApprover = isEntered ? approver?.name === decidedBy : approver?.id === actorId(actor)
  if (decision === "APPROVED" && approver && !isApprover && approver.id !== row.saidById)
    return refuse({ code: "leave_needs_approver", name: approver.name })
  const isSame = row.decision === decision && row.decisionNote === note
  if (isSame && (!isEntered || row.decidedByName === decidedBy)) return accept({ eventId: event.id })
  const own = decision === "APPROVED" ? await checkOwnLeave(tx, actor, row.participation, decidedBy) : accept({})
  return own.ok ? writeDecision(tx, actor, event, row, { decision, note, decidedBy, ...own.value }, now) : own
}

/** Writes a decision and tells the person. Callers have locked the person and checked who may. */
export async function writeDecision(
  tx: Tx,
  actor: Actor,
  event: EventHead,
  row: Request,
  { decision, note, decidedBy, selfApproved = false }: Decided & { readonly selfApproved?: boolean },
  now: Date,
): Promise<Outcome<{ eventId: string }, ValueRefusal>> {
  const wasAway = isAway(receiptStateOf(row))
  const willBeAway = isAway(receiptStateOf({ ...row, decision }))
  if (wasAway && !willBeAway) await absenceListener()?.leaveEnds({ tx, actor, now }, row.id)
  const substitute = await substituteAfter(tx, actor, row, decision)
  if (!substitute.ok) return substitute
  const decidedByName = decidedBy || actor.name
  const enteredByName = decidedByName === actor.name ? "" : actor.name
  const by = { decidedById: actorId(actor), decidedByName, enteredByName, selfApproved, decidedAt: now }
  const substituteId = substitute.value
  await tx.presence.update({ where: { id: row.id }, data: { decision, decisionNote: note, substituteId, ...by } })
  if (row.substituteId !== null && substituteId === null) await removeSubstitute(tx, row.substituteId)
  if (wasAway !== willBeAway) await raiseDraft(tx, event.id)
  if (!wasAway && willBeAway) await absenceListener()?.leaveBegan({ tx, actor, now }, row.id)
  const { participationId, participation } = row
  const about = { participationId, note, requestId: row.id }
  await tellDecision(tx, event, { ...about, body: wordsOf(row, decision, event.zone) }, now)
  const data = { eventId: event.id, personId: participation.personId, receiptId: row.id }
  await recordWebhooks(tx, [{ kind: "leave.decided", data }], now)
  await writeAudit(tx, actor, {
    eventId: event.id,
    action: "presence.decide",
    subject: { kind: "participation", id: participationId, title: participation.person.name },
    before: { decision: row.decision },
    after: {
      answer: row.answer,
      decision,
      note,
      ...(enteredByName ? { approvedBy: decidedByName } : {}),
      _part: row.id,
      _unlisted: true,
    },
  })
  return accept({ eventId: event.id })
}

/** The substitute's place on the list after the decision: only an approved one has any. */
async function substituteAfter(
  tx: Tx,
  actor: Actor,
  row: Request,
  decision: DecisionFields["decision"],
): Promise<Outcome<string | null, ValueRefusal>> {
  if (row.answer !== "SUBSTITUTE" || decision !== "APPROVED") return accept(null)
  const { substituteName: name, substitutePost: post, substitutePhone: phone } = row
  const put = await putSubstitute(tx, actor, row.participationId, { name, post, phone })
  return put.ok ? accept(put.value.id) : put
}

type Told = Parameters<typeof tellDecision>[2]

function wordsOf(row: Request, decision: DecisionFields["decision"], zone: string): Told["body"] {
  const part = partOf(scopeOf(row))
  const { answer, substituteName: substitute, meeting } = row
  return (t, locale) => {
    if (answer === "SUBSTITUTE") return t(`decision.substitute.${decision}`, { substitute })
    if (part === null) return t(`decision.leave.${decision}`)
    return t(`decision.part.${decision}`, { part: leaveWords(part, meeting?.title ?? "", t, zone, locale) })
  }
}
