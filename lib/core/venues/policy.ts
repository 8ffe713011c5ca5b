import { type Actor, isLinkHolder } from "@/lib/kernel/actor"

/** Venues belong to the office, not to an event. All users may read them, delegates may not. */
export const mayReadVenues = (actor: Actor): boolean => !isLinkHolder(actor)

/** Administrators and organisers may edit venues, and clerks with the area "venues" in any event. */
export function mayEditVenues(actor: Actor, clerkOfVenues: boolean): boolean {
  if (actor.kind === "system") return true
  if (actor.kind !== "user") return false
  if (actor.role === "ADMINISTRATOR" || actor.role === "ORGANISER") return true
  return actor.role === "CLERK" && clerkOfVenues
}
