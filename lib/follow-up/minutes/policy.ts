import { mayEditArea, mayRunEvent, maySeeEvent, mayTakeFiles } from "@/lib/core/events/policy"
import type { Membership } from "@/lib/core/events/schema"
import type { Actor } from "@/lib/kernel/actor"

/** Everybody who works at the event reads its minutes and bulletins, except door staff. */
export const mayReadMinutes = (actor: Actor, membership: Membership): boolean =>
  maySeeEvent(actor, membership) && mayTakeFiles(actor)

/** Those who run the event write them, and the clerks of its meetings, papers or notices. */
export const mayWriteMinutes = (actor: Actor, membership: Membership): boolean =>
  mayRunEvent(actor, membership) ||
  (["meetings", "materials", "notices"] as const).some((area) => mayEditArea(actor, membership, area))
