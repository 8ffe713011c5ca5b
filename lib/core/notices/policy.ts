import { mayEditArea } from "@/lib/core/events/policy"
import type { Membership } from "@/lib/core/events/schema"
import type { Actor } from "@/lib/kernel/actor"

/** Who may send notices, enter answers given by telephone, send reminders and retry failed mails. */
export const maySendNotices = (actor: Actor, membership: Membership): boolean =>
  mayEditArea(actor, membership, "notices")
