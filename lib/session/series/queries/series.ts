import { roomTitle } from "@/lib/core/venues/rules/room-title"
import type { Tx } from "@/lib/platform/db"
import type { Series, SeriesDate } from "../schema"

type Row = Omit<SeriesDate, "meeting"> & {
  seriesId: string
  rule: string
  isOpenEnded: boolean
  meeting: (Omit<NonNullable<SeriesDate["meeting"]>, "place"> & { room: string | null; venue: string | null }) | null
}

/** The series of which this event is a date; null for any other event. Callers check permissions. */
export async function loadSeries(tx: Tx, eventId: string): Promise<Series | null> {
  const rows = await tx.$queryRaw<Row[]>`
    SELECT d.id, d."seriesId", s.rule, s."isOpenEnded", d."startsLocal", d.minutes, d."roomId", d."isDropped", (SELECT row_to_json(held) FROM (
      SELECT m.id, m."eventId", m.revision, m."roomId", room.name AS room, venue.name AS venue, m."cancelledAt" IS NOT NULL AS "isCancelled",
        (extract(epoch FROM m."startsAt") / 60)::int AS "from", (extract(epoch FROM m."endsAt") / 60)::int AS "to",
        ARRAY(SELECT "personId" FROM "Participation" WHERE "eventId" = m."eventId" AND category IN ('DEPUTY', 'OBSERVER', 'INVITED')) AS "personIds"
      FROM "Meeting" m LEFT JOIN "Room" room ON room.id = m."roomId" LEFT JOIN "Venue" venue ON venue.id = room."venueId"
      WHERE m."eventId" = d."eventId" AND m."startsAt" IS NOT NULL LIMIT 1) held) AS meeting
    FROM "SeriesDate" own JOIN "MeetingSeries" s ON s.id = own."seriesId" JOIN "SeriesDate" d ON d."seriesId" = s.id
    WHERE own."eventId" = ${eventId} ORDER BY d."startsLocal", d.id`
  const [first] = rows
  if (!first) return null
  const dates = rows.map(({ seriesId: _, rule: _rule, isOpenEnded: _isOpenEnded, meeting, ...date }): SeriesDate => {
    const place = meeting?.room ? roomTitle({ venueName: meeting.venue ?? "", name: meeting.room }) : ""
    return { ...date, meeting: meeting && { ...meeting, place } }
  })
  return { id: first.seriesId, rule: first.rule, isOpenEnded: first.isOpenEnded, dates }
}

/** The id of the series of each of these events that has one. */
export async function loadSeriesIds(tx: Tx, eventIds: readonly string[]): Promise<Map<string, string>> {
  const rows = await tx.seriesDate.findMany({ where: { eventId: { in: [...eventIds] } } })
  return new Map(rows.map(({ eventId, seriesId }) => [eventId ?? "", seriesId]))
}
