import { mayCreateEvent } from "@/lib/core/events/policy"
import type { Actor } from "@/lib/kernel/actor"

/** Organisers and administrators confirm the order of the office's leaders. */
export const mayConfirmRank = (actor: Actor): boolean => mayCreateEvent(actor)
