import { mayReadOfficeDuty } from "@/lib/core/events/policy"
import type { Actor, Role } from "@/lib/kernel/actor"
import { mayBook } from "@/lib/schedule/bookings/policy"

/** Whoever may book a room may receive guests. A visit is then run by its members, like any event. */
export const mayCreateVisits = (actor: Actor): boolean => mayBook(actor)

/** The list of visits, and their programmes in the office's calendar: all who work in the office. */
export const mayReadVisits = (actor: Actor): boolean => mayReadOfficeDuty(actor)

/** The accounts that can approve a visit, and those that can help with one. */
export const APPROVER_ROLES = ["ADMINISTRATOR", "ORGANISER", "CHECKER"] as const satisfies readonly Role[]
export const HELPER_ROLES = [...APPROVER_ROLES, "CLERK"] as const satisfies readonly Role[]
