import { writeAudit } from "@/lib/core/audit/store"
import type { EventHead } from "@/lib/core/events/schema"
import { type Actor, actorId } from "@/lib/kernel/actor"
import type { Tx } from "@/lib/platform/db"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { writeVersion } from "./write-version"

export type Proposal = {
  snapshot: PlanSnapshot
  note: string
  draftRevision: number
  meetingIds?: string[]
  urgent?: boolean
  lateChangeIds: string[]
  coAuthorIds?: string[]
  heldBack?: string[]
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
