import { mayEditArea } from "@/lib/core/events/policy"
import type { Membership } from "@/lib/core/events/schema"
import type { Actor } from "@/lib/kernel/actor"
/** Writing a run sheet and calling its steps: those who plan meetings or tasks. Everybody who works at the event may follow. */
export const mayCallSteps = (actor: Actor, membership: Membership): boolean =>
  mayEditArea(actor, membership, "meetings") || mayEditArea(actor, membership, "tasks")
