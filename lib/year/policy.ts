import { mayOpenDirectory } from "@/lib/directory/policy"
import { mayReadOfficeDuty } from "@/lib/events/policy"
import type { Actor } from "@/lib/kernel/actor"

/** The plan is read by all who work in the office. */
export const mayReadYear = (actor: Actor): boolean => mayReadOfficeDuty(actor)

/** Clerks, organisers and administrators. What a line becomes asks for its own right as well. */
export const mayPlanYear = (actor: Actor): boolean => mayOpenDirectory(actor)
