import { mayEditArea } from "@/lib/core/events/policy"
import type { Membership } from "@/lib/core/events/schema"
import { maySendNotices } from "@/lib/core/notices/policy"
import { mayKeepDoor } from "@/lib/day/attendance/policy"
import type { Actor } from "@/lib/kernel/actor"

/** Names reach those who keep the list, those who send notices, and the door. */
export const mayGiveNames = (actor: Actor, membership: Membership): boolean =>
  mayEditArea(actor, membership, "people") || maySendNotices(actor, membership) || mayKeepDoor(actor, membership)
