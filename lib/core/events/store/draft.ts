import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { mayEditArea, mayRunEvent } from "../policy"
import { type EventAccess, eventFor } from "../queries/access"
import type { Area } from "../schema"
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

/** Opens the draft of an event for a change: lockDraft, `keepClosed`, and a new revision. Every write to the plan starts here. */
export async function openDraft(
  tx: Tx,
  actor: Actor,
  eventId: string,
  area: Area | "run",
): Promise<Outcome<EventAccess, DraftRefusal>> {
  const locked = await lockDraft(tx, actor, eventId, area)
  if (!locked.ok) return locked
  await keepClosed(tx, eventId)
  await tx.event.update({ where: { id: eventId }, data: { draftRevision: { increment: 1 } } })
  return locked
}

/** Raises the revision of a draft whose plan changes by what a delegate does: they answer for themselves, but edit nothing. */
export async function raiseDraft(tx: Tx, eventId: string): Promise<void> {
  await tx.event.update({ where: { id: eventId }, data: { draftRevision: { increment: 1 } } })
}
