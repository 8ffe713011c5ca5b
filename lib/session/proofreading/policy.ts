import { mayEditArea } from "@/lib/core/events/policy"
import type { Membership } from "@/lib/core/events/schema"
import type { Actor } from "@/lib/kernel/actor"

/** Those who write the schedule or the notices. */
export const mayEditWordings = (actor: Actor, membership: Membership): boolean =>
  mayEditArea(actor, membership, "meetings") || mayEditArea(actor, membership, "notices")
