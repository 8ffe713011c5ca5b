import { mayEditArea, mayReadFindings, maySeeEvent, maySeePersonalData } from "@/lib/core/events/policy"
import type { Membership } from "@/lib/core/events/schema"
import type { Actor } from "@/lib/kernel/actor"

/** Door staff are not told where people sleep. */
export const mayReadLodging = (actor: Actor, membership: Membership): boolean =>
  maySeeEvent(actor, membership) && mayReadFindings(actor)

export const mayLodge = (actor: Actor, membership: Membership): boolean => mayEditArea(actor, membership, "logistics")

/** Who needs a step-free room says something about their health. */
export const maySeeBedNeeds = (actor: Actor, membership: Membership): boolean =>
  mayLodge(actor, membership) || maySeePersonalData(actor, membership)
