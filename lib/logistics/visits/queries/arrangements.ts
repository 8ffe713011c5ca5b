import { OFFICE_ID } from "@/lib/core/events/schema"
import { toMinutes } from "@/lib/kernel/interval"
import type { ReadablePart } from "@/lib/session/itineraries/queries/arrangements"
import { byPerson } from "@/lib/session/itineraries/rules/arrangements"
import { SIDES } from "../schema"

type Row = { id: string; title: string; place: string; startsAt: Date; endsAt: Date; readerIds: string[] }

/**
 * Each person's stops to come. Guests are at all of them. A programme holds from its approval on, also while a larger party is
 * approved anew: the approval then still has its number of visitors. On the office's list, people have their stops of all visits.
 */
export const schedulePart: ReadablePart = {
  noun: "visits",
  messageKind: "visit",
  async read({ tx, event, now }) {
    const rows = await tx.$queryRaw<Row[]>`
      SELECT stop.id, stop.title, stop.place, stop."startsAt", stop."endsAt", array_agg(reader.id) AS "readerIds"
      FROM "VisitStop" stop JOIN "Visit" visit USING ("eventId") JOIN "VisitApproval" approval USING ("eventId")
        JOIN "Participation" member ON member."eventId" = stop."eventId" AND member."listedUntil" IS NULL
        JOIN "Participation" reader ON reader."personId" = member."personId" AND reader."eventId" = ${event.id}
      WHERE ${event.id} IN (stop."eventId", ${OFFICE_ID}) AND stop."endsAt" > ${now} AND visit."cancelledAt" IS NULL
        AND (approval.state = 'approved' OR approval.visitors > 0)
        AND (member.category::text = ${SIDES.guest}
          OR EXISTS (SELECT FROM "VisitAttendee" WHERE "stopId" = stop.id AND "participationId" = member.id))
      GROUP BY stop.id`
    return byPerson(
      rows.map(({ id: key, title, place, startsAt, endsAt, readerIds }) => {
        const hours = { from: toMinutes(startsAt), to: toMinutes(endsAt) }
        const sentence = { key: "mail.stop", values: { hours, what: [title, place].filter(Boolean).join(" ") } }
        return [{ key, at: hours.from, until: hours.to, sentence }, readerIds] as const
      }),
    )
  },
}
