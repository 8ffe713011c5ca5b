import { mayEditArea } from "@/lib/core/events/policy"
import type { Membership } from "@/lib/core/events/schema"
import type { Actor } from "@/lib/kernel/actor"

/** Only somebody who runs the check-in can pass it on to a shift. */
export const mayOpenDesk = (actor: Actor, membership: Membership): boolean =>
  mayEditArea(actor, membership, "attendance")
