import { phaseAt } from "@/lib/core/meeting-state/rules"
import { NO_STATE } from "@/lib/core/meeting-state/schema"
import { joinedRoom } from "@/lib/core/meetings/rules/rooms"
import { kindRules } from "@/lib/core/meetings/schema/kinds"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { plainRooms } from "@/lib/core/venues/queries/rooms"
import { roomTitle } from "@/lib/core/venues/rules/room-title"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { dayOf, daysLater, midnightOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import type { LobbyLine } from "../rules"
import { publishedMeetings } from "./published"
import type { ScreenHead } from "./screens"

/** Today's meetings as everybody may read them: only what is published, no confidential booking, and nobody's name. */
export async function lobbyDay({ venueId, withBookings }: ScreenHead, now: Date) {
  const { zone } = await officeSettingsOf()
  const today = dayOf(now, zone)
  const midnight = midnightOf(now, zone)
  const period = { from: toMinutes(midnight), to: toMinutes(daysLater(midnight, 1, zone)) }
  const touching = { startsAt: { lt: fromMinutes(period.to) }, endsAt: { gt: midnight } }
  const [rooms, meetings, bookings] = await Promise.all([
    plainRooms(),
    publishedMeetings({ period, also: { startsOn: { lte: today }, endsOn: { gte: today } } }, now),
    withBookings
      ? db().booking.findMany({
          where: { ...touching, status: "CONFIRMED", confidential: false },
          orderBy: { id: "asc" },
        })
      : [],
  ])
  const entries = [
    ...meetings
      .filter(({ meeting }) => kindRules(meeting.kind).meal !== "isMeal")
      .map(({ meeting: { id, title, roomId, otherRoomIds, cancelled }, plan, isSmall, from, to, phase }) => ({
        id,
        title,
        roomId,
        otherRoomIds,
        from,
        to,
        session: isSmall ? "" : plan.event.shortTitle,
        state: cancelled ? ("cancelled" as const) : phase,
      })),
    ...bookings.map(({ id, title, roomId, startsAt, endsAt }) => {
      const time = { from: toMinutes(startsAt), to: toMinutes(endsAt) }
      return {
        ...time,
        id,
        title,
        roomId,
        otherRoomIds: [],
        session: "",
        state: phaseAt(NO_STATE, time, now.getTime()).phase,
      }
    }),
  ]
  const lines = entries.flatMap(({ roomId, otherRoomIds, ...entry }): LobbyLine[] => {
    const room = joinedRoom({ roomId, otherRoomIds }, rooms)
    if (venueId && room?.venueId !== venueId) return []
    return [{ ...entry, place: room ? (venueId ? room.name : roomTitle(room)) : "" }]
  })
  return { zone, lines }
}
