import { mayCreateEvent, mayEditArea, mayRunEvent } from "@/lib/core/events/policy"
import type { Membership } from "@/lib/core/events/schema"
import type { Actor } from "@/lib/kernel/actor"
import { mayBook } from "@/lib/schedule/bookings/policy"

/** Administrators and organisers name the neighbours, and decide what is shared with them and read from them. */
export const mayKeepNeighbours = (actor: Actor): boolean => mayCreateEvent(actor)

/** Whoever may book a room may ask for a leader's time. */
export const mayAskForTime = (actor: Actor): boolean => mayBook(actor)

/** The units and requests of a meeting are kept by those who plan it. */
export const mayPlanJointly = (actor: Actor, membership: Membership): boolean =>
  mayRunEvent(actor, membership) || mayEditArea(actor, membership, "meetings")
