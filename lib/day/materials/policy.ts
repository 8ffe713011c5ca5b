import { mayEditArea, mayRunEvent, maySeeEvent, mayTakeFiles } from "@/lib/core/events/policy"
import type { Membership } from "@/lib/core/events/schema"
import { mayKeepDoor } from "@/lib/day/attendance/policy"
import type { Actor } from "@/lib/kernel/actor"

/** The list of papers, with who holds which: everybody of the event but door staff. */
export const maySeeMaterials = (actor: Actor, membership: Membership): boolean =>
  maySeeEvent(actor, membership) && mayTakeFiles(actor)

export const mayEditMaterials = (actor: Actor, membership: Membership): boolean =>
  mayEditArea(actor, membership, "materials") || mayRunEvent(actor, membership)

/** The uploaded file has no watermark, so only those who edit or check papers get it. */
export const mayTakeOriginal = (actor: Actor, membership: Membership): boolean =>
  mayEditMaterials(actor, membership) || (actor.kind === "user" && actor.role === "CHECKER" && membership !== null)

/** Handing out numbered copies and taking them back: also those at the doors. */
export const mayKeepCopies = (actor: Actor, membership: Membership): boolean =>
  mayEditMaterials(actor, membership) || mayKeepDoor(actor, membership)
