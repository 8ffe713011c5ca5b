import { mayCreateEvent, maySeePersonalData } from "@/lib/core/events/policy"
import type { Actor } from "@/lib/kernel/actor"

/** Who works at the desk: administrators, and the organisers and clerks whom it names. While it names nobody, every organiser. */
export function mayWorkAtDesk(actor: Actor, userIds: readonly string[]): boolean {
  if (maySeePersonalData(actor, null)) return true
  if (userIds.length === 0) return mayCreateEvent(actor)
  return actor.kind === "user" && (actor.role === "ORGANISER" || actor.role === "CLERK") && userIds.includes(actor.id)
}

/** Of those at the desk, who sets its rules and names its staff. */
export const mayRunDesk = (actor: Actor): boolean => mayCreateEvent(actor)
