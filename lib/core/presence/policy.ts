import { mayEditArea, mayRunEvent } from "@/lib/core/events/policy"
import type { Membership } from "@/lib/core/events/schema"
import { type Actor, isLinkHolder } from "@/lib/kernel/actor"

/** Those who run the event decide on leave and substitutes. */
export const mayDecidePresence = (actor: Actor, membership: Membership): boolean => mayRunEvent(actor, membership)

/** Door staff may not see answers. */
export const mayReadPresence = (actor: Actor): boolean =>
  !isLinkHolder(actor) && !(actor.kind === "user" && actor.role === "DOOR")

/**
 * A reason for leave, and the note of its decision, can tell of somebody's health. They are for those who decide on leave, take
 * answers or keep the register. Others see only that it is leave.
 */
export const mayReadLeaveReasons = (actor: Actor, membership: Membership): boolean =>
  mayEditArea(actor, membership, "notices") || mayEditArea(actor, membership, "attendance")

/** To spread over a row with a reason: empty texts for an actor who may not read it, and nothing for one who may. */
export const withheldReasons = (actor: Actor, membership: Membership): { reason?: ""; decisionNote?: "" } =>
  mayReadLeaveReasons(actor, membership) ? {} : { reason: "", decisionNote: "" }
