import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { mayEditArea, mayRunEvent } from "../policy"
import { type EventAccess, eventFor } from "../queries/access"
import type { Area, EventHead } from "../schema"
import { type ClosedRefusal, keepClosed } from "./keep-closed"

export type DraftRefusal =
  | { readonly code: "no_such_event" }
  | { readonly code: "not_allowed" }
  | { readonly code: "event_archived" }
  | ClosedRefusal

/**
 * Locks the event's row, so that writers of one event take turns and cannot deadlock, checks the right and returns the
 * event. For what belongs to the draft but does not change the plan. `area` "run": only for organisers and
 * administrators. Refuses `no_such_event` when the actor may not see the event.
 */
export async function lockDraft(
  tx: Tx,
  actor: Actor,
  eventId: string,
  area: Area | "run",
): Promise<Outcome<EventAccess, DraftRefusal>> {
  const locked = await tx.$queryRaw<{ archivedAt: Date | null }[]>`
    SELECT "archivedAt" FROM "Event" WHERE id = ${eventId} FOR UPDATE`
  const access = await eventFor(actor, eventId, tx)
  if (!access) return refuse({ code: "no_such_event" })
  const allowed = area === "run" ? mayRunEvent(actor, access.membership) : mayEditArea(actor, access.membership, area)
  if (!allowed) return refuse({ code: "not_allowed" })
  return locked[0]?.archivedAt ? refuse({ code: "event_archived" }) : accept(access)
}

const watchers = new WeakMap<Tx, (event: EventHead) => Promise<void>>()

/** `watch` runs whenever this transaction opens a draft in a way that lets it change the meetings or the event's days. */
export const beforeRescheduling = (tx: Tx, watch: (event: EventHead) => Promise<void>): void =>
  void watchers.set(tx, watch)

/** Opens the draft of an event for a change: lockDraft, `keepClosed`, and a new revision. Every write to the plan starts here. */
export async function openDraft(
  tx: Tx,
  actor: Actor,
  eventId: string,
  area: Area | "run",
): Promise<Outcome<EventAccess, DraftRefusal>> {
  const locked = await lockDraft(tx, actor, eventId, area)
  if (!locked.ok) return locked
  if (area === "meetings" || area === "run") await watchers.get(tx)?.(locked.value.event)
  await keepClosed(tx, eventId)
  await raiseDraft(tx, eventId)
  return locked
}

const replies = new WeakSet<Tx>()

/** Says that this transaction is an attendee's own reply. The revisions that it raises from now on void no preview. */
export const markAsReply = (tx: Tx): void => void replies.add(tx)

/** Raises the revision of a draft. Called by itself where the plan changes by an answer, and nobody edits it. */
export async function raiseDraft(tx: Tx, eventId: string): Promise<void> {
  if (replies.has(tx))
    await tx.$executeRaw`
      UPDATE "Event" SET "draftRevision" = "draftRevision" + 1, "repliesThrough" = "draftRevision" + 1,
        "repliesAfter" = CASE WHEN "repliesThrough" = "draftRevision" THEN "repliesAfter" ELSE "draftRevision" END
      WHERE id = ${eventId}`
  else await tx.event.update({ where: { id: eventId }, data: { draftRevision: { increment: 1 } } })
}
