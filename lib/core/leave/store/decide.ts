import { writeAudit } from "@/lib/core/audit/store"
import type { Writing } from "@/lib/core/contracts/change"
import { eventFor } from "@/lib/core/events/queries/access"
import type { EventHead } from "@/lib/core/events/schema"
import { raiseDraft } from "@/lib/core/events/store/draft"
import { withdrawRounds } from "@/lib/core/notices/store/withdraw"
import type { OwnApprovalRefusal } from "@/lib/core/office/queries/own-approval"
import type { ValueRefusal } from "@/lib/core/people/rules/clean"
import { putSubstitute, removeSubstitute } from "@/lib/core/people/store/substitute"
import { mayDecidePresence } from "@/lib/core/presence/policy"
import { isSettledByMandate } from "@/lib/core/presence/queries/bars"
import { checkOwnLeave } from "@/lib/core/presence/queries/own-leave"
import { isAway, namedSubstitute, receiptStateOf } from "@/lib/core/presence/rules/answer"
import { leaveWords } from "@/lib/core/presence/rules/leave-words"
import { partOf, scopeOf } from "@/lib/core/presence/rules/scope"
import type { DecisionFields } from "@/lib/core/presence/schema"
import { lockPresence } from "@/lib/core/presence/store/say"
import type { StepRules } from "@/lib/core/undo-steps/schema/rows"
import { keepStep, unnoted } from "@/lib/core/undo-steps/store/keep-step"
import { recordWebhooks } from "@/lib/core/webhooks/store/record"
import type { Decision } from "@/lib/generated/prisma/client"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { accept, type Outcome, type Refusal, refuse } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { leaveMarks } from "../queries/marks"
import { tellDecision } from "./tell-decision"

export type DecideRefusal =
  | { readonly code: "no_such_leave" }
  | { readonly code: "not_allowed" }
  | { readonly code: "entered_by_yourself" }
  | { readonly code: "refusal_needs_reason" | "leave_needs_head" | "settled_by_mandate" }
  | { readonly code: "leave_needs_approver"; readonly name: string }
  | OwnApprovalRefusal
  | ValueRefusal

/** `decidedBy`: somebody else, whose decision the actor enters. */
type Decided = DecisionFields & { readonly decidedBy?: string }

/** A step holds only the request. Its substitute is put on the list anew, under another id. */
export const LEAVE_STEPS: StepRules = {
  area: "leave",
  namedBy: ["presence"],
  only: ["Presence"],
  spared: { Presence: ["substituteId"] },
}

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
 * only enters what a leader has decided, as in a late change. The decision is a step of the event's history.
 */
export const decidePresence = (
  actor: Actor,
  presenceId: string,
  decided: Decided,
  now: Date,
): Promise<Outcome<{ eventId: string }, DecideRefusal>> =>
  inTransaction((tx) => decidePresenceIn(tx, actor, presenceId, decided, now))

/** The same in the caller's transaction, and as part of its step if it keeps one. If it refuses to decide on leave, it has written nothing. */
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
  if (row.decision === "APPROVED" && (await isSettledByMandate(tx, row.participationId, scopeOf(row), now)))
    return refuse({ code: "settled_by_mandate" })
  const own = await checkDecision(tx, actor, event, row, { decision, note, decidedBy })
  if (!own.ok) return own
  if (isRepeated(actor, row, { decision, note, decidedBy })) return accept({ eventId: event.id })
  return writeDecision(tx, actor, event, row, { decision, note, decidedBy, ...own.value }, now)
}

const isEnteredBy = (actor: Actor, decidedBy: string): boolean => decidedBy !== "" && decidedBy !== actor.name

const isRepeated = (actor: Actor, row: Request, { decision, note, decidedBy }: Required<Decided>): boolean =>
  row.decision === decision &&
  row.decisionNote === note &&
  (!isEnteredBy(actor, decidedBy) || row.decidedByName === decidedBy)

/** Holds a decision to the event's rules for leave. Callers have checked that the actor decides on leave at all. */
export async function checkDecision(
  tx: Tx,
  actor: Actor,
  event: EventHead,
  row: Request,
  decided: Required<Decided>,
): Promise<Outcome<{ readonly selfApproved?: boolean }, DecideRefusal>> {
  const { decision, note, decidedBy } = decided
  const isEntered = isEnteredBy(actor, decidedBy)
  if (event.settings.leaveNeedsSecondPerson && row.saidById === actorId(actor) && !isEntered)
    return refuse({ code: "entered_by_yourself" })
  if (decision === "REFUSED") return note === "" ? refuse({ code: "refusal_needs_reason" }) : accept({})
  const { approver, awaitsHead } = (await leaveMarks(event, tx)).get(row.id) ?? {}
  if (awaitsHead) return refuse({ code: "leave_needs_head" })
  // What the approver entered for somebody needs a second person all the same.
  const isApprover = isEntered ? approver?.name === decidedBy : approver?.id === actorId(actor)
  if (approver && !isApprover && approver.id !== row.saidById)
    return refuse({ code: "leave_needs_approver", name: approver.name })
  return isRepeated(actor, row, decided) ? accept({}) : checkOwnLeave(tx, actor, row.participation, decidedBy)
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
  await keepStep(tx, actor, LEAVE_STEPS, event.id)
  const decidedByName = decidedBy || actor.name
  const enteredByName = decidedByName === actor.name ? "" : actor.name
  const by = { decidedById: actorId(actor), decidedByName, enteredByName, selfApproved, decidedAt: now }
  const applied = await applyDecision<never>({ tx, actor, event, now }, row, { decision, note }, async () =>
    accept(await tx.presence.update({ where: { id: row.id }, data: { decision, decisionNote: note, ...by } })),
  )
  if (!applied.ok) return applied
  await writeAudit(tx, actor, {
    eventId: event.id,
    action: "presence.decide",
    subject: { kind: "participation", id: row.participationId, title: row.participation.person.name },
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

/** Gives a request this decision through `write`, lists or removes its substitute, and tells the person. */
export async function applyDecision<R extends Refusal>(
  writing: Writing,
  row: Request,
  { decision, note }: { readonly decision: Decision; readonly note: string },
  write: () => Promise<Outcome<unknown, R>>,
): Promise<Outcome<null, R | ValueRefusal>> {
  const { tx, actor, event, now } = writing
  const wasAway = isAway(receiptStateOf(row))
  const willBeAway = isAway(receiptStateOf({ ...row, decision }))
  const written = await write()
  if (!written.ok) return written
  const substitute = await substituteAfter(tx, actor, row, decision)
  if (!substitute.ok) return substitute
  const substituteId = substitute.value
  if (substituteId !== row.substituteId) await tx.presence.update({ where: { id: row.id }, data: { substituteId } })
  const former = substituteId === null ? row.substituteId : null
  if (former !== null) await unnoted(tx, () => removeSubstitute(tx, former, now))
  if (wasAway !== willBeAway) await raiseDraft(tx, event.id)
  await withdrawRounds(tx, [`leave:${row.id}`])
  const { participationId, participation } = row
  const about = { participationId, note, requestId: row.id }
  await tellDecision(tx, event, { ...about, body: wordsOf(row, decision, event.zone) }, now)
  const data = { eventId: event.id, personId: participation.personId, receiptId: row.id }
  await recordWebhooks(tx, [{ kind: "leave.decided", data }], now)
  return accept(null)
}

/** The substitute's place on the list after the decision: only an approved one has any. */
async function substituteAfter(
  tx: Tx,
  actor: Actor,
  row: Request,
  decision: Decision,
): Promise<Outcome<string | null, ValueRefusal>> {
  if (row.answer !== "SUBSTITUTE" || decision !== "APPROVED") return accept(null)
  const put = await putSubstitute(tx, actor, row.participationId, namedSubstitute(row))
  return put.ok ? accept(put.value.id) : put
}

type Told = Parameters<typeof tellDecision>[2]

function wordsOf(row: Request, decision: Decision, zone: string): Told["body"] {
  const part = partOf(scopeOf(row))
  const { answer, substituteName: substitute, meeting } = row
  return (t, locale) => {
    if (answer === "SUBSTITUTE") return t(`decision.substitute.${decision}`, { substitute })
    if (part === null) return t(`decision.leave.${decision}`)
    return t(`decision.part.${decision}`, { part: leaveWords(part, meeting?.title ?? "", t, zone, locale) })
  }
}
