import { mayOpenDirectory } from "@/lib/core/directory/policy"
import { mayCreateEvent, mayReadOfficeDuty } from "@/lib/core/events/policy"
import type { Actor, Role } from "@/lib/kernel/actor"

/** The roles of the accounts that can supervise an item. */
export const SUPERVISOR_ROLES = ["ADMINISTRATOR", "ORGANISER", "CLERK", "CHECKER"] as const satisfies readonly Role[]

/** The ledger is read by all who work in the office. */
export const mayReadFollowUp = (actor: Actor): boolean => mayReadOfficeDuty(actor)

/** Opening items, entering what units report, and drafting the circular: clerks, organisers and administrators. */
export const mayKeepFollowUp = (actor: Actor): boolean => mayOpenDirectory(actor)

/** Importing, issuing the circular, and standing in for a supervisor in all but closing: organisers and administrators. */
export const mayRunFollowUp = (actor: Actor): boolean => mayCreateEvent(actor)
