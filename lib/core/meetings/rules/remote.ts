import { canJoinOnline, pickJoinDetails, type SomeJoinDetails } from "@/lib/kernel/joining/details"
import { isPause, kindRules } from "../schema/kinds"

type Held = SomeJoinDetails & { readonly roomId: string | null }
type Attendee = { readonly attendsOnline?: boolean } | undefined

/** True for a meeting that is joined online and has no room. */
export const isOnlineOnly = (meeting: Held): boolean => canJoinOnline(meeting) && meeting.roomId === null

/** True for a meeting with a room, a link or both. */
export const hasPlace = (meeting: Held): boolean => meeting.roomId !== null || isOnlineOnly(meeting)

/** Whether a calendar's column of the sessions without a room can be headed "Online". */
export const areRoomlessOnline = (meetings: readonly (Held & { readonly kind: string })[]): boolean =>
  meetings.some(isOnlineOnly) && meetings.every((meeting) => hasPlace(meeting) || isPause(meeting))

/** True if this person joins the meeting online. They need no seat or travel time for it. */
export const isRemote = (meeting: Held, person: Attendee): boolean =>
  isOnlineOnly(meeting) || (canJoinOnline(meeting) && Boolean(person?.attendsOnline))

/** Meals have no link, and somebody who attends online is at none of them. */
export const takesMeals = (person: Attendee): boolean => !person?.attendsOnline

/** True if somebody whom a meeting is for comes to its room. */
export const isOnSite = (meeting: Held & { readonly kind: string }, person: Attendee): boolean =>
  !isRemote(meeting, person) && (takesMeals(person) || kindRules(meeting.kind).meal !== "isMeal")

/** Those of `ids` who come to the meeting's room. */
export function onSiteOf(
  meeting: Held & { readonly kind: string },
  people: readonly (NonNullable<Attendee> & { readonly id: string })[],
  ids: Iterable<string>,
): string[] {
  const elsewhere = new Set(people.filter((person) => !isOnSite(meeting, person)).map(({ id }) => id))
  return [...ids].filter((id) => !elsewhere.has(id))
}

/** Stands for a link that the reader may not see, so that the rules still know that the meeting is online. */
export const HIDDEN_LINK = "…"

export const hideJoinDetails = <T extends SomeJoinDetails>(meeting: T): T => ({
  ...meeting,
  ...pickJoinDetails({ joinUrl: canJoinOnline(meeting) ? HIDDEN_LINK : "" }),
})
