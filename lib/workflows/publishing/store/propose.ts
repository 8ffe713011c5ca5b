import { writeAudit } from "@/lib/core/audit/store"
import type { EventHead } from "@/lib/core/events/schema"
import { admitChecker, type CheckerRefusal } from "@/lib/core/events/store/checker"
import { readPlan } from "@/lib/core/meetings/queries/known-plan"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { draftPlan } from "@/lib/session/itineraries/queries/draft-plan"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { findingStream } from "@/lib/workflows/readiness/queries/stream"
import { unpublishedChanges } from "../queries/late-told"
import { readinessOf } from "../rules/readiness"
import { type LockRefusal, lockEventToRun } from "./lock"
import { writeVersion } from "./write-version"

export type ProposeRefusal =
  | LockRefusal
  | CheckerRefusal
  | { readonly code: "not_ready"; readonly count: number }
  | { readonly code: "nothing_to_publish" }

/**
 * 送审: freezes the current draft and proposes it. Refuses `not_ready`, with the number, while findings block
 * publishing and are not waived. Withdraws an earlier open proposal. The draft does not change.
 */
export const proposeVersion = (
  actor: Actor,
  eventId: string,
  note: string,
  now: Date,
  checkerId?: string,
): Promise<Outcome<{ versionId: string }, ProposeRefusal>> =>
  inTransaction(async (tx) => {
    const locked = await lockEventToRun(tx, actor, eventId)
    if (!locked.ok) return locked
    const proposed = await proposeDraft(tx, actor, locked.value.event, note, now)
    if (!proposed.ok) return proposed
    const admitted = await admitChecker(tx, actor, eventId, checkerId)
    return admitted.ok ? proposed : admitted
  })

/** Freezes the whole draft as a proposal, in a transaction that has locked the event. */
export async function proposeDraft(
  tx: Tx,
  actor: Actor,
  event: EventHead,
  note: string,
  now: Date,
): Promise<Outcome<{ versionId: string }, ProposeRefusal>> {
  const snapshot = await draftPlan(tx, event, await readPlan(event, tx))
  if (snapshot.meetings.length === 0) return refuse({ code: "nothing_to_publish" })
  const { blockers } = readinessOf((await findingStream(event, tx)).findings)
  if (blockers.length > 0) return refuse({ code: "not_ready", count: blockers.length })
  const lateChangeIds = await unpublishedChanges(tx, event.id)
  const proposal = { snapshot, note, draftRevision: event.draftRevision, lateChangeIds }
  return accept(await writeProposal(tx, actor, event, proposal, now))
}

type Proposal = {
  snapshot: PlanSnapshot
  note: string
  draftRevision: number
  meetingIds?: string[]
  urgent?: boolean
  lateChangeIds: string[]
  coAuthorIds?: string[]
}

/** Writes a proposal in place of the open one, if any. For a transaction that has locked the event. */
export async function writeProposal(
  tx: Tx,
  actor: Actor,
  event: EventHead,
  { snapshot, note, ...about }: Proposal,
  now: Date,
): Promise<{ versionId: string }> {
  const eventId = event.id
  await tx.planVersion.updateMany({
    where: { eventId, status: { in: ["PROPOSED", "CHECKED"] } },
    data: { status: "WITHDRAWN" },
  })
  const by = { authorId: actorId(actor), authorName: actor.name, proposedAt: now }
  const versionId = await writeVersion(tx, { eventId, note, ...about, ...by }, snapshot)
  await writeAudit(tx, actor, {
    eventId,
    action: "version.propose",
    subject: { kind: "version", id: versionId, title: event.title },
    after: { note, draftRevision: about.draftRevision, ...(about.urgent ? { urgent: true } : {}) },
  })
  return { versionId }
}
