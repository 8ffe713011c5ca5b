import type { Translator } from "next-intl"
import { isRemote } from "@/lib/core/meetings/rules/remote"
import { roomInVenue } from "@/lib/core/venues/rules/room-title"
import { canJoinOnline, JOIN_FIELDS, type SomeJoinDetails } from "@/lib/kernel/joining/details"
import { oncePer } from "@/lib/kernel/recent"
import type { ItineraryEntry, PlanSnapshot, SnapshotMeeting } from "../schema"

/** The people who attend online, by id. Most plans have none among thousands. */
export const onlinePeople = oncePer(
  (people: PlanSnapshot["people"]): ReadonlyMap<string, PlanSnapshot["people"][number]> =>
    new Map(people.filter(({ attendsOnline }) => attendsOnline).map((person) => [person.id, person])),
)

/** `isRemote` for somebody of a published plan. */
export const isRemoteIn = ({ people }: PlanSnapshot, meeting: SnapshotMeeting | undefined, id: string): boolean =>
  meeting !== undefined && canJoinOnline(meeting) && isRemote(meeting, onlinePeople(people).get(id))

/** A place, with the remark for somebody who attends online that this meeting cannot be joined. */
export const markRoomOnly = (
  { roomOnly }: Pick<ItineraryEntry, "roomOnly">,
  place: string,
  t: Translator<"changes">,
): string => (roomOnly && place ? t("roomOnly", { place }) : place)

/** Where the reader attends: the venue and room, or "Online". */
export const placeWords = (
  entry: Pick<ItineraryEntry, "venue" | "room" | "remote" | "roomOnly">,
  t: Translator<"changes">,
): string => (entry.remote ? t("online") : markRoomOnly(entry, roomInVenue(entry.venue, entry.room), t))

/** "Join online: https://…", "Passcode: …": a line for each joining detail that the meeting has. */
export const joinLines = (details: SomeJoinDetails, t: Translator<"changes">): string[] =>
  JOIN_FIELDS.filter((field) => details[field]).map((field) => t(`join.${field}`, { value: details[field] ?? "" }))

/** Those lines as one text, which is empty for a meeting without joining details. */
export const joinText = (details: SomeJoinDetails, t: Translator<"changes">): string => joinLines(details, t).join("\n")
