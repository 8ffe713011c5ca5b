import type { Membership } from "@/lib/core/events/schema"
import { mayKeepRegister } from "@/lib/day/attendance/policy"
import type { Actor } from "@/lib/kernel/actor"

/** Count sheets are typed twice, so checkers may type them too. */
export const mayTypeSheets = (actor: Actor, membership: Membership): boolean =>
  mayKeepRegister(actor, membership) || (actor.kind === "user" && actor.role === "CHECKER" && membership !== null)
