import { mayEditArea, maySeePersonalData } from "@/lib/core/events/policy"
import type { Membership } from "@/lib/core/events/schema"
import { type Actor, isLinkHolder } from "@/lib/kernel/actor"

export const mayPlanLogistics = (actor: Actor, membership: Membership): boolean =>
  mayEditArea(actor, membership, "logistics")

/** Whoever plans logistics may take back each step of it. */
export const reachOfLogistics = (actor: Actor, membership: Membership): "all" | "none" =>
  mayPlanLogistics(actor, membership) ? "all" : "none"

/** Everybody in an event but door staff. */
export const mayReadLogistics = (actor: Actor): boolean =>
  !isLinkHolder(actor) && !(actor.kind === "user" && actor.role === "DOOR")

/** Phones, journeys and diets are for those who plan with them, and for those who see personal data anyway. */
export const maySeeNeeds = (actor: Actor, membership: Membership): boolean =>
  mayPlanLogistics(actor, membership) || maySeePersonalData(actor, membership)
