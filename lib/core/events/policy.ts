import { type Actor, isLinkHolder } from "@/lib/kernel/actor"
import type { Area, Membership } from "./schema"

/**
 * Administrators see every event, other users the events they are members of. Delegates have no access to the office's
 * pages.
 */
export const maySeeEvent = (actor: Actor, membership: Membership): boolean =>
  actor.kind === "system" || (actor.kind === "user" && (actor.role === "ADMINISTRATOR" || membership !== null))

/** Administrators and organisers may edit all areas of their events, clerks only the areas assigned to them. */
export function mayEditArea(actor: Actor, membership: Membership, area: Area): boolean {
  if (actor.kind === "system") return true
  if (actor.kind !== "user" || !maySeeEvent(actor, membership)) return false
  if (actor.role === "ADMINISTRATOR" || actor.role === "ORGANISER") return true
  return actor.role === "CLERK" && membership !== null && membership.areas.includes(area)
}

/** Stands among the areas of a clerk who holds a small meeting, and so runs its event. No form gives it. */
export const RUNS_EVENT = "run"

/**
 * Event settings, members, proposing and publishing versions, deciding on leave: organisers, administrators, and the clerks who
 * hold a small meeting.
 */
export const mayRunEvent = (actor: Actor, membership: Membership): boolean =>
  actor.kind === "system" ||
  (actor.kind === "user" &&
    maySeeEvent(actor, membership) &&
    (actor.role === "ADMINISTRATOR" ||
      actor.role === "ORGANISER" ||
      (actor.role === "CLERK" && membership?.areas.includes(RUNS_EVENT) === true)))

/** Everybody who has entered a part of a version. */
export const authorsOf = (version: { authorId: string; coAuthorIds: readonly string[] }): string[] => [
  version.authorId,
  ...version.coAuthorIds,
]

/** A version is checked by a second person, never by one of its authors: a checker, or another organiser or administrator. */
export const mayCheckVersion = (actor: Actor, membership: Membership, authorIds: readonly string[]): boolean =>
  actor.kind === "user" &&
  maySeeEvent(actor, membership) &&
  !authorIds.includes(actor.id) &&
  (actor.role === "CHECKER" || actor.role === "ORGANISER" || actor.role === "ADMINISTRATOR")

/**
 * Phone numbers and needs (diet, health) are shown to those who run the event or edit people, notices or tasks. Door
 * staff and checkers do not see them.
 */
export function maySeePersonalData(actor: Actor, membership: Membership): boolean {
  if (actor.kind === "system") return true
  if (actor.kind !== "user" || !maySeeEvent(actor, membership)) return false
  if (actor.role === "ADMINISTRATOR" || actor.role === "ORGANISER") return true
  return (
    actor.role === "CLERK" &&
    (membership?.areas.some((a) => a === "people" || a === "notices" || a === "tasks") ?? false)
  )
}

/** The link and passcode of a meeting are for those who enter, check or send them. Invitees read theirs on their own page. */
export const maySeeJoinDetails = (actor: Actor, membership: Membership): boolean =>
  mayRunEvent(actor, membership) ||
  mayEditArea(actor, membership, "meetings") ||
  mayEditArea(actor, membership, "notices") ||
  mayCheckVersion(actor, membership, [])

/**
 * What is wrong with a plan in the making is for those who can mend or check it. Door staff go by the plan as it stands, and
 * would be alarmed by what others are working on.
 */
export const mayReadFindings = (actor: Actor): boolean =>
  !isLinkHolder(actor) && !(actor.kind === "user" && actor.role === "DOOR")

/**
 * Exports and prints of an event they may see. Door staff read on the screen, and take no names with them. A liaison's personal
 * link takes the unit's receipt.
 */
export const mayTakeFiles = (actor: Actor): boolean =>
  actor.kind !== "standingLink" && !(actor.kind === "user" && actor.role === "DOOR")

/** Administrators and organisers may create and copy events. */
export const mayCreateEvent = (actor: Actor): boolean =>
  actor.kind === "system" || (actor.kind === "user" && (actor.role === "ADMINISTRATOR" || actor.role === "ORGANISER"))

/** What the office shares, its directory and its calendar, is for administrators, organisers and clerks. */
export const maySeeShared = (actor: Actor): boolean =>
  mayCreateEvent(actor) || (actor.kind === "user" && actor.role === "CLERK")

/** The office's duty roster and contingency plans are read by all who work in it: not by door staff or the three officers. */
export const mayReadOfficeDuty = (actor: Actor): boolean =>
  maySeeShared(actor) || (actor.kind === "user" && actor.role === "CHECKER")
