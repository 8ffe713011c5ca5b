import type { Waiting, WaitingItem } from "@/lib/core/contracts/waiting"
import { eventIn } from "@/lib/core/events/queries/current"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { mayDecideRelease } from "../policy"
import { seatsToClear } from "./waiting-seats"

type Row = {
  id: string
  status: string
  note: string
  authorId: string
  by: string
  eventId: string
  meetingId: string
  meeting: string
  startsAt: Date | null
}

/** Seats that were submitted, to check or to approve before their meeting begins. */
const releases: Waiting = async ({ actor, locale, events }) => {
  if (events.size === 0) return []
  const rows = await db().$queryRaw<Row[]>`
    SELECT r.id, r.status::text, r.note, r."authorId", r."authorName" AS by, m."eventId", m.id AS "meetingId", m.title AS meeting, m."startsAt"
    FROM "SeatingRelease" r JOIN "SeatingPlan" p ON p.id = r."planId" JOIN "Meeting" m ON m.id = p."meetingId"
    WHERE r.status IN ('SUBMITTED', 'CHECKED') AND m."cancelledAt" IS NULL AND p."eventId" = ANY(${[...events.keys()]})
    ORDER BY r."submittedAt"`
  const t = wordsFor(locale, "seating")
  return rows
    .filter(({ eventId, meetingId }) => !eventIn(events, eventId).closedIds.includes(meetingId))
    .filter(({ eventId, authorId }) => mayDecideRelease(actor, eventIn(events, eventId).membership, authorId))
    .map(({ id, status, note, by, eventId, meetingId, meeting, startsAt }): WaitingItem => {
      const code = status === "CHECKED" ? "release_to_approve" : "release_to_check"
      return {
        code,
        id,
        due: startsAt ?? eventIn(events, eventId).due,
        kind: t("waiting.kind"),
        sentence: t(`waiting.sentences.${code}`, { meeting, by }),
        detail: note,
        href: `/events/${eventId}/seating/${meetingId}/releases`,
        button: t(`waiting.buttons.${code}`),
        marks: "seating",
        eventId,
      }
    })
}

export const waiting: Waiting = async (input) => (await Promise.all([releases(input), seatsToClear(input)])).flat()
