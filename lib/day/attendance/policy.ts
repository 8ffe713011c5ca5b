import { mayEditArea } from "@/lib/core/events/policy"
import type { Membership } from "@/lib/core/events/schema"
import type { Actor } from "@/lib/kernel/actor"

/** Pairing devices, correcting the register, counting heads, entering votes. */
export const mayKeepRegister = (actor: Actor, membership: Membership): boolean =>
  mayEditArea(actor, membership, "attendance")

/** Checking people in and calling the missing: also door staff. */
export const mayKeepDoor = (actor: Actor, membership: Membership): boolean =>
  mayKeepRegister(actor, membership) || (actor.kind === "user" && actor.role === "DOOR" && membership !== null)
