import { NO_TRACK } from "@/lib/core/meetings/rules/tracks"
import type { RoomSigns, SessionCard } from "../../schema/programme"
import { headOf, type Paper } from "../paper"
import { isWithheld } from "../schedule-picture"
import { cardMaker, programmeDays, roomWords, type TimedSession } from "./sessions"

/**
 * A sign for the door of each room on each day on which it is used. Anybody may pass a door, so a restricted or secret
 * meeting shows only its time. Null when no room is used on that `day`.
 */
export function roomSigns(paper: Paper, day?: string): RoomSigns | null {
  const { plan, t } = paper
  const cardOf = cardMaker(paper)
  const untitled = t("picture.untitled")
  const posted = ({ meeting }: TimedSession): SessionCard =>
    isWithheld(paper, meeting.title)
      ? { ...cardOf({ ...meeting, title: untitled }), track: "", colour: NO_TRACK, people: [] }
      : cardOf(meeting)
  const signs = programmeDays(paper, day)
    .flatMap(({ title, sessions }) =>
      plan.rooms.map(({ id }) => ({
        room: roomWords(paper, id),
        day: title,
        sessions: sessions.filter(({ roomIds }) => roomIds.includes(id)).map(posted),
      })),
    )
    .filter(({ sessions }) => sessions.length > 0)
  const event = isWithheld(paper, plan.event.title) ? untitled : plan.event.title
  return signs.length > 0
    ? { head: headOf(paper, t("title.roomSigns", { event }), event), comma: t("comma"), signs }
    : null
}
