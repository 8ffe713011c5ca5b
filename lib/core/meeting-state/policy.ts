import { mayEditArea } from "@/lib/core/events/policy"
import type { Membership } from "@/lib/core/events/schema"
import type { Actor } from "@/lib/kernel/actor"

/** Beginning and closing a meeting: whoever keeps its register or calls its steps. */
export const mayChangeState = (actor: Actor, membership: Membership): boolean =>
  (["meetings", "tasks", "attendance"] as const).some((area) => mayEditArea(actor, membership, area))
