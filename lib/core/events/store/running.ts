import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { mayRunEvent } from "../policy"
import { type EventAccess, eventFor } from "../queries/access"

export type RunRefusal = { readonly code: "no_such_event" } | { readonly code: "not_allowed" }

/**
 * Locks the event for an actor who runs it. For changes outside the plan (members, archiving, deleting): the draft's
 * revision stays the same, and archived events are allowed.
 */
export async function lockToRun(tx: Tx, actor: Actor, eventId: string): Promise<Outcome<EventAccess, RunRefusal>> {
  await tx.$queryRaw`SELECT 1 FROM "Event" WHERE id = ${eventId} FOR UPDATE`
  const access = await eventFor(actor, eventId, tx)
  if (!access || access.event.kind === "office") return refuse({ code: "no_such_event" })
  return mayRunEvent(actor, access.membership) ? accept(access) : refuse({ code: "not_allowed" })
}
