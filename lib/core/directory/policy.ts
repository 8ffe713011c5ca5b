import { mayCreateEvent, maySeeShared } from "@/lib/core/events/policy"
import type { Actor } from "@/lib/kernel/actor"

/** Who has a directory at all. What stands in it is decided body by body and event by event (lib/core/people/queries/joinable.ts). */
export const mayOpenDirectory = (actor: Actor): boolean => maySeeShared(actor)

/**
 * Making and deleting bodies, their settings and keepers, merging records and standing links: organisers and administrators.
 * Clerks keep members, people and units.
 */
export const mayRunDirectory = (actor: Actor): boolean => mayCreateEvent(actor)
