import type { Arrangement } from "@/lib/core/contracts/arrangement"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { Prisma } from "@/lib/generated/prisma/client"
import { toMinutes } from "@/lib/kernel/interval"
import type { ReadablePart } from "@/lib/session/itineraries/queries/arrangements"
import { rowVersions } from "@/lib/session/itineraries/queries/own-state"
import { byPerson } from "@/lib/session/itineraries/rules/arrangements"
import { SIDES } from "../schema"

type Row = {
  id: string
  title: string
  place: string
  startsAt: Date
  endsAt: Date
  holds: boolean
  readerIds: string[]
}

/**
 * Each person's stops to come. Guests are at all of them. A programme holds from its approval on, also while a larger party is
 * approved anew: the approval then still has its number of visitors. Before that it is only shown, as planned. On the office's list, people have their stops of all visits.
 */
export const schedulePart: ReadablePart = {
  noun: "visits",
  messageKind: "visit",
  stamp: () => Prisma.sql`
    SELECT concat_ws(' ', xmin, ${rowVersions("VisitStop", '"eventId" = e.id')}, ${rowVersions("VisitApproval", '"eventId" = e.id')},
      ${rowVersions("VisitAttendee", '"participationId" = place.id')}) FROM "Visit" WHERE "eventId" = e.id`,
  async read({ tx, event, now, only }) {
    const rows = await tx.$queryRaw<Row[]>`
      SELECT stop.id, stop.title, stop.place, stop."startsAt", stop."endsAt", array_agg(reader.id) AS "readerIds",
        EXISTS (SELECT FROM "VisitApproval" WHERE "eventId" = stop."eventId" AND (state = 'approved' OR visitors > 0)) AS holds
      FROM "VisitStop" stop JOIN "Visit" visit USING ("eventId")
        JOIN "Participation" member ON member."eventId" = stop."eventId" AND member."listedUntil" IS NULL
        JOIN "Participation" reader ON reader."personId" = member."personId" AND reader."eventId" = ${event.id}
      WHERE ${event.id} IN (stop."eventId", ${OFFICE_ID}) AND stop."endsAt" > ${now} AND visit."cancelledAt" IS NULL
        ${only ? Prisma.sql`AND reader.id = ANY(${[...only]})` : Prisma.empty}
        AND (member.category::text = ${SIDES.guest}
          OR EXISTS (SELECT FROM "VisitAttendee" WHERE "stopId" = stop.id AND "participationId" = member.id))
      GROUP BY stop.id ORDER BY stop."startsAt", stop.id`
    return byPerson(
      rows.map(({ id: key, title, place, startsAt, endsAt, holds, readerIds }): [Arrangement, string[]] => {
        const hours = { from: toMinutes(startsAt), to: toMinutes(endsAt) }
        const sentence = { key: "mail.stop", values: { hours, what: [title, place].filter(Boolean).join(" ") } }
        const values = { time: hours, what: [title, place].filter(Boolean).join(" · ") }
        const line = {
          at: hours.from,
          section: "next",
          urgency: "planned",
          sentence: { key: holds ? "own.stop" : "own.planned", values },
          brief: { key: "own.brief", values: { title, place, approved: String(holds) } },
        } as const
        return [{ key, at: hours.from, until: hours.to, sentence, line, isSilent: !holds }, readerIds]
      }),
    )
  },
}
