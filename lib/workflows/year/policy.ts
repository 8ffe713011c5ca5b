import { mayOpenDirectory } from "@/lib/core/directory/policy"
import { mayReadOfficeDuty } from "@/lib/core/events/policy"
import type { Actor } from "@/lib/kernel/actor"

/** The plan is read by all who work in the office. */
export const mayReadYear = (actor: Actor): boolean => mayReadOfficeDuty(actor)

/** Clerks, organisers and administrators. What a line becomes asks for its own right as well. */
export const mayPlanYear = (actor: Actor): boolean => mayOpenDirectory(actor)
