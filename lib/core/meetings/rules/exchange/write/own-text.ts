import { roomTitle } from "@/lib/core/venues/rules/room-title"
import type { RoomDto } from "@/lib/core/venues/schema"
import type { MeetingPlan } from "../../../schema"
import { roomIdsOf } from "../../rooms"
import { sessionPeople } from "../../session-people"

type Session = Pick<MeetingPlan, "description" | "note" | "chairText" | "scopes" | "agenda" | "roomId" | "otherRoomIds">

/** Whether the text is a list of some of these names and nothing else. */
function listsOnly(text: string, names: readonly string[]): boolean {
  const longestFirst = names.filter((name) => name !== "").sort((a, b) => b.length - a.length)
  const rest = longestFirst.reduce((left, name) => left.replaceAll(name, ""), text)
  return rest !== text && /^[\s,、+]*$/.test(rest)
}

/** Whether a text is what our exports compose for this session: lines of its rooms or people, then its note and its description. */
export function isOwnText(
  text: string,
  session: Session,
  rooms: readonly Pick<RoomDto, "id" | "name" | "venueName">[],
  nameOf: (participationId: string) => string | undefined,
): boolean {
  const ending = [session.note, session.description].filter(Boolean).join("\n")
  if (!text.endsWith(ending)) return false
  const people = [session.chairText, ...sessionPeople(session, nameOf).map(({ name }) => name)]
  const places = rooms.filter(({ id }) => roomIdsOf(session).includes(id)).map(roomTitle)
  return text
    .slice(0, text.length - ending.length)
    .split("\n")
    .filter((line) => line !== "")
    .every((line) => listsOnly(line, places) || listsOnly(/^[^:：]{1,20}[:：](.+)/.exec(line)?.[1] ?? "", people))
}
