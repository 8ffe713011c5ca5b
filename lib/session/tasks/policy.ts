import { mayEditArea } from "@/lib/core/events/policy"
import type { Membership } from "@/lib/core/events/schema"
import { type Actor, isLinkHolder } from "@/lib/kernel/actor"

export const mayPlanTasks = (actor: Actor, membership: Membership): boolean => mayEditArea(actor, membership, "tasks")

/** Everybody in an event but door staff. */
export const mayReadTasks = (actor: Actor): boolean =>
  !isLinkHolder(actor) && !(actor.kind === "user" && actor.role === "DOOR")
