import { writeAudit } from "@/lib/audit/store"
import { findingStream, type JudgedFinding } from "@/lib/checks/queries/stream"
import type { EventHead } from "@/lib/events/schema"
import { draftPlan } from "@/lib/itineraries/queries/draft-plan"
import { latestPublished } from "@/lib/itineraries/queries/versions"
import type { PlanSnapshot } from "@/lib/itineraries/schema"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { readPlan } from "@/lib/meetings/queries/known-plan"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { limitedPlan } from "../rules/limited"
import { readinessOf } from "../rules/readiness"
import { type LockRefusal, lockEventToRun } from "./lock"
import { writeVersion } from "./write-version"

export type ProposeRefusal =
  | LockRefusal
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
): Promise<Outcome<{ versionId: string }, ProposeRefusal>> =>
  inTransaction(async (tx) => {
    const locked = await lockEventToRun(tx, actor, eventId)
    if (!locked.ok) return locked
    const { event } = locked.value
    const read = await readPlan(event, tx)
    const snapshot = await draftPlan(tx, event, read)
    if (snapshot.meetings.length === 0) return refuse({ code: "nothing_to_publish" })
    const { blockers } = readinessOf((await findingStream(event, tx, read)).findings)
    if (blockers.length > 0) return refuse({ code: "not_ready", count: blockers.length })
    return accept(await writeProposal(tx, actor, event, { snapshot, note, draftRevision: event.draftRevision }, now))
  })

export type LimitedAsk = {
  meetingIds: readonly string[]
  personIds: readonly string[]
  note: string
  lateChangeId: string
  /** The draft before the change. */
  before: DraftBefore
}

/** A draft before a late change: its revision, and how often each problem stood in the way of each meeting. */
export type DraftBefore = { revision: number; blockers: ReadonlyMap<string, number> }

/** Without a transaction this is mostly known already: pages show how many problems there are. */
export async function draftBefore(event: EventHead, tx?: Tx): Promise<DraftBefore> {
  const { blockers } = readinessOf((await findingStream(event, tx)).findings)
  return { revision: event.draftRevision, blockers: countedByPlace(blockers) }
}

function countedByPlace(findings: readonly JudgedFinding[]): Map<string, number> {
  const counts = new Map<string, number>()
  for (const { code, meetingIds } of findings) {
    const place = `${code} ${[...meetingIds].sort().join(" ")}`
    counts.set(place, (counts.get(place) ?? 0) + 1)
  }
  return counts
}

/**
 * Proposes only what one late change touched: these meetings and people as they are now, everything else as published.
 * Whoever checks it publishes it. For the caller's transaction, which has locked the event. Null when nothing has been
 * published yet, so that there is nothing to correct. Refuses `not_ready` for problems the change itself has made: what
 * was published with them before is not held up on the eve.
 */
export async function proposeLimited(
  tx: Tx,
  actor: Actor,
  event: EventHead,
  ask: LimitedAsk,
  now: Date,
): Promise<Outcome<{ versionId: string } | null, ProposeRefusal>> {
  const published = await latestPublished(tx, event.id)
  if (!published) return accept(null)
  const read = await readPlan(event, tx)
  const concerned = new Set(ask.meetingIds)
  const { blockers } = readinessOf((await findingStream(event, tx, read)).findings)
  const own = countedByPlace(blockers.filter(({ meetingIds }) => meetingIds.some((id) => concerned.has(id))))
  const made = [...own].filter(([place, count]) => count > (ask.before.blockers.get(place) ?? 0))
  if (made.length > 0) return refuse({ code: "not_ready", count: made.length })
  const draft = await draftPlan(tx, event, read)
  const snapshot = limitedPlan(published.snapshot, draft, concerned, new Set(ask.personIds))
  // Other changes of the draft are still to be published.
  const draftRevision = published.draftRevision === ask.before.revision ? event.draftRevision : published.draftRevision
  const { note, lateChangeId } = ask
  const limited = { meetingIds: [...concerned], urgent: true, lateChangeId }
  return accept(await writeProposal(tx, actor, event, { snapshot, note, draftRevision, ...limited }, now))
}

type Proposal = {
  snapshot: PlanSnapshot
  note: string
  draftRevision: number
  meetingIds?: string[]
  urgent?: boolean
  lateChangeId?: string
}

async function writeProposal(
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
