import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { inTransaction } from "@/lib/platform/db"
import { type EventAccess, eventFor, eventOrOfficeFor } from "../queries/access"
import type { EventHead, Membership } from "../schema"
import type { DraftRefusal } from "./draft"

/**
 * Locks the event without raising the draft's revision. For steps that do not change the draft, such as proposing a
 * version or submitting a seating plan; they take turns. Refuses `no_such_event` when the actor may not see the event.
 */
export async function lockEvent(
  tx: Tx,
  actor: Actor,
  eventId: string,
): Promise<Outcome<EventAccess, { readonly code: "no_such_event" }>> {
  await tx.$queryRaw`SELECT 1 FROM "Event" WHERE id = ${eventId} FOR UPDATE`
  const access = await eventFor(actor, eventId, tx)
  return access ? accept(access) : refuse({ code: "no_such_event" })
}

/**
 * Locks the event for work that is no part of its plan, such as keeping the register, if `may` allows it. Doors do not wait for
 * this lock. Refusals: no_such_event, not_allowed, event_archived.
 */
export async function lockForDay(
  tx: Tx,
  actor: Actor,
  eventId: string,
  may: (actor: Actor, membership: Membership) => boolean,
  find: typeof eventFor = eventFor,
): Promise<Outcome<EventAccess, DraftRefusal>> {
  const [row] = await tx.$queryRaw<
    { archivedAt: Date | null }[]
  >`SELECT "archivedAt" FROM "Event" WHERE id = ${eventId} FOR NO KEY UPDATE`
  const access = await find(actor, eventId, tx)
  if (!access) return refuse({ code: "no_such_event" })
  if (!may(actor, access.membership)) return refuse({ code: "not_allowed" })
  return row?.archivedAt ? refuse({ code: "event_archived" }) : accept(access)
}

/** Runs `work` in one transaction under `lockForDay`, with its refusals. */
export const inEventAs = <T>(
  actor: Actor,
  eventId: string,
  may: (actor: Actor, membership: Membership) => boolean,
  work: (tx: Tx, event: EventHead) => Promise<Outcome<T>>,
  find: typeof eventFor = eventFor,
): Promise<Outcome<T>> =>
  inTransaction<Outcome<T>>(async (tx) => {
    const access = await lockForDay(tx, actor, eventId, may, find)
    return access.ok ? work(tx, access.value.event) : access
  })

/** `inEventAs` for what the office keeps too (`eventOrOfficeFor`). */
export const inEventOrOfficeAs: typeof inEventAs = (actor, eventId, may, work) =>
  inEventAs(actor, eventId, may, work, eventOrOfficeFor)
