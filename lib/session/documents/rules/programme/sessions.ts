import { roomIdsOf } from "@/lib/core/meetings/rules/rooms"
import { NO_TRACK, trackColours } from "@/lib/core/meetings/rules/tracks"
import { groupedBy } from "@/lib/kernel/grouped"
import { officialFullDay } from "@/lib/kernel/official/dates"
import { weekdaysInWords } from "@/lib/kernel/official/reworded"
import { dayOf, spanLabel } from "@/lib/kernel/zoned"
import { billedPeople } from "@/lib/session/itineraries/rules/billed"
import type { SnapshotMeeting } from "@/lib/session/itineraries/schema"
import type { SessionCard } from "../../schema/programme"
import { type Paper, placeWords, toldApart } from "../paper"

/** `from` and `to` are milliseconds since the epoch. */
export type TimedSession = { meeting: SnapshotMeeting; from: number; to: number; roomIds: readonly string[] }
export type ProgrammeDay = { title: string; sessions: readonly TimedSession[] }

/** The days with their sessions by time, the longer one first, then by room. A session belongs to the day on which it begins. `only`: one ISO day. */
export function programmeDays({ plan, locale }: Paper, only?: string): ProgrammeDay[] {
  const { zone } = plan.event
  const roomAt = ({ roomIds: [main] }: TimedSession): number => plan.rooms.findIndex(({ id }) => id === main)
  const sessions = plan.meetings
    .filter(({ startsAt, endsAt }) => startsAt !== null && endsAt !== null)
    .map((meeting) => ({
      meeting,
      from: Date.parse(meeting.startsAt ?? ""),
      to: Date.parse(meeting.endsAt ?? ""),
      roomIds: roomIdsOf(meeting),
    }))
    .sort((a, b) => a.from - b.from || b.to - a.to || roomAt(a) - roomAt(b))
  return [...groupedBy(sessions, ({ from }) => dayOf(new Date(from), zone))]
    .filter(([day]) => only === undefined || day === only)
    .map(([, own]) => ({ title: officialFullDay(new Date(own[0]?.from ?? 0), zone, locale), sessions: own }))
}

/** A function that words the sessions of this plan. Each track has the same colour throughout. */
export function cardMaker(
  paper: Paper,
  nameOf = (id: string): string => toldApart(paper, id),
): (meeting: SnapshotMeeting) => SessionCard {
  const { plan, locale, t } = paper
  const colours = trackColours(plan.meetings)
  return (meeting) => {
    const { title, startsAt, endsAt, track = "", cancelled } = meeting
    return {
      title: cancelled ? t("cancelled", { title }) : title,
      time:
        startsAt && endsAt
          ? weekdaysInWords(spanLabel(new Date(startsAt), new Date(endsAt), plan.event.zone, locale))
          : "",
      track,
      colour: colours.get(track) ?? NO_TRACK,
      people: billedPeople(meeting, nameOf).map(({ billing, names }) => ({
        label: t(`programme.billing.${billing}`, { count: names.length }),
        names,
      })),
      cancelled,
    }
  }
}

/** A room with its floor. The venue is named only if the event has several. */
export function roomWords(paper: Paper, roomId: string): string {
  const { rooms } = paper.plan
  if (new Set(rooms.map(({ venueId }) => venueId)).size > 1) return placeWords(paper, roomId)
  const withoutVenue = rooms.map((room) => ({ ...room, venueName: "" }))
  return placeWords({ ...paper, plan: { ...paper.plan, rooms: withoutVenue } }, roomId)
}

/** The venue that `roomWords` leaves out, or "" if there are several. */
export function soleVenue({ plan }: Paper): string {
  const [first, ...others] = plan.rooms
  return first && others.every(({ venueId }) => venueId === first.venueId) ? first.venueName : ""
}

export const roomsWords = (paper: Paper, meeting: SnapshotMeeting): string =>
  roomIdsOf(meeting)
    .map((id) => roomWords(paper, id))
    .join(" + ")
