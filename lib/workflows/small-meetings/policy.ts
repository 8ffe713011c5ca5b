import type { Actor, Role } from "@/lib/kernel/actor"
import { mayBook } from "@/lib/schedule/bookings/policy"

/** Whoever may book a room may hold a meeting in it, and add a room that is missing. */
export const mayHoldMeetings = (actor: Actor): boolean => mayBook(actor)

/** The accounts that can be given a key task, and those that can check a notice. */
export const OWNER_ROLES = ["ADMINISTRATOR", "ORGANISER", "CLERK"] as const satisfies readonly Role[]
export const CHECKER_ROLES = ["ADMINISTRATOR", "ORGANISER", "CHECKER"] as const satisfies readonly Role[]
