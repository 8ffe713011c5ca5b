import { mayCreateEvent, mayEditArea, maySeeEvent } from "@/lib/core/events/policy"
import type { Membership } from "@/lib/core/events/schema"
import type { Actor } from "@/lib/kernel/actor"

/** Items, subsidies and the meeting's class. Who has no fixed wage is known only to these. */
export const mayKeepCosts = (actor: Actor, membership: Membership): boolean =>
  mayEditArea(actor, membership, "logistics")

export const mayReadCosts = (actor: Actor, membership: Membership): boolean =>
  mayKeepCosts(actor, membership) ||
  (actor.kind === "user" && actor.role === "CHECKER" && maySeeEvent(actor, membership))

/** The quotas of meetings and the standards of receptions hold for the whole office. */
export const maySetQuotas = (actor: Actor): boolean => mayCreateEvent(actor)
