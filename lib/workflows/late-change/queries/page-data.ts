import { mayRunEvent } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import type { EventHead } from "@/lib/core/events/schema"
import type { Actor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { leaveIdOf } from "../rules/record"
import { type ChangeRecord, recordFormat } from "../schema/record"

export type ChangeHead = {
  id: string
  record: ChangeRecord
  at: Date
  byName: string
  undoneAt: Date | null
  undoneByName: string | null
  /** True if its leave has ended otherwise than by an undo, and no other leave has replaced it. */
  hasReturned: boolean
  /** The newest version that tells of it; null when it was not to be published. */
  version: {
    id: string
    status: string
    authorId: string
    coAuthorIds: string[]
    lateChangeIds: string[]
    publishedAt: Date | null
    number: number | null
    checkerName: string | null
    /** What whoever checked it found to be wrong. */
    returnReason: string | null
  } | null
}

/** The late changes of an event, newest first, at most 100. Null when the actor does not run the event. */
export async function changesOf(
  actor: Actor,
  eventId: string,
  changeId?: string,
): Promise<{ event: EventHead; changes: ChangeHead[] } | null> {
  const access = await eventFor(actor, eventId)
  if (!access || !mayRunEvent(actor, access.membership)) return null
  const rows = await db().lateChange.findMany({
    where: { eventId, ...(changeId === undefined ? {} : { id: changeId }) },
    select: { id: true, record: true, at: true, byName: true, undoneAt: true, undoneByName: true },
    orderBy: [{ at: "desc" }, { id: "desc" }],
    take: 100,
  })
  const versions = await db().planVersion.findMany({
    where: { eventId, lateChangeIds: { hasSome: rows.map(({ id }) => id) } },
    omit: { snapshot: true },
    orderBy: [{ proposedAt: "desc" }, { id: "desc" }],
  })
  const opened = rows.map((row) => ({ ...row, record: recordFormat.open(row.record) }))
  const ended = await db().presence.findMany({
    where: { id: { in: opened.flatMap(({ record }) => leaveIdOf(record) ?? []) }, endedAt: { not: null } },
    select: {
      id: true,
      returnedAt: true,
      participation: { select: { presence: { where: { decision: "APPROVED", endedAt: null }, select: { id: true } } } },
    },
  })
  const returnedIds = ended
    .filter(({ returnedAt, participation }) => returnedAt || participation.presence.length === 0)
    .map(({ id }) => id)
  const changes = opened.map((row) => ({
    ...row,
    hasReturned: !row.undoneAt && returnedIds.some((id) => id === leaveIdOf(row.record)),
    version: versions.find(({ lateChangeIds }) => lateChangeIds.includes(row.id)) ?? null,
  }))
  return { event: access.event, changes }
}
