import { mayCreateEvent, mayRunEvent } from "@/lib/core/events/policy"
import type { Membership } from "@/lib/core/events/schema"
import type { Actor } from "@/lib/kernel/actor"

/** To hand somebody a copy of their data, or to erase it, one has to run each event in which it is used. */
export const mayAnswerForPerson = (actor: Actor, membership: Membership): boolean =>
  mayCreateEvent(actor) && mayRunEvent(actor, membership)
