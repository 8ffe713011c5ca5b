import type { Waiting, WaitingItem } from "@/lib/core/contracts/waiting"
import { mayRunEvent } from "@/lib/core/events/policy"
import { eventIn, goesOn, idsWhere } from "@/lib/core/events/queries/current"
import { presenceOfPeople } from "@/lib/core/presence/queries/presence"
import { absentOf } from "@/lib/core/presence/rules/at-meeting"
import { type PresenceScope, partOfSpan, scopeOf } from "@/lib/core/presence/rules/scope"
import { groupedBy } from "@/lib/kernel/grouped"
import { listed } from "@/lib/kernel/listed"
import { isSame } from "@/lib/kernel/same"
import { dayOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"

type Seated = {
  eventId: string
  who: string
  name: string
  meetingId: string
  title: string
  startsAt: Date
  isPublished: boolean
}

/** The part of the event as the desk of late changes reads it from its address. */
function scopeParameter({ meetingId, from, to }: PresenceScope, zone: string, otherwise: string): string {
  if (meetingId !== null) return `meeting:${meetingId}`
  if (from === null) return "event"
  const part = partOfSpan(from, to, dayOf(from, zone), zone)
  return part ? `${part}:${dayOf(from, zone)}` : `meeting:${otherwise}`
}

/** People whose absence was approved and who still have a seat at a meeting to come. Approving leave moves no seat. */
export const seatsToClear: Waiting = async ({ actor, now, locale, events }) => {
  const eventIds = idsWhere(events, (e) => goesOn(e, now) && mayRunEvent(actor, e.membership))
  if (eventIds.length === 0) return []
  const seated = await db().$queryRaw<Seated[]>`
    SELECT m."eventId", place.id AS who, person.name, m.id AS "meetingId", m.title, m."startsAt",
      EXISTS (SELECT FROM "PlanVersion" WHERE "eventId" = m."eventId" AND status = 'PUBLISHED') AS "isPublished"
    FROM "Participation" place JOIN "Person" person ON person.id = place."personId"
      JOIN "SeatAssignment" seat ON seat."participationId" = place.id
      JOIN "SeatingPlan" plan ON plan.id = seat."planId" JOIN "Meeting" m ON m.id = plan."meetingId"
    WHERE place."eventId" = ANY(${eventIds}) AND m."cancelledAt" IS NULL AND m."startsAt" > ${now} AND EXISTS (
      SELECT FROM "Presence" WHERE "participationId" = place.id AND decision = 'APPROVED' AND "endedAt" IS NULL)
    ORDER BY m."startsAt", place.id`
  if (seated.length === 0) return []
  const byPerson = groupedBy(seated, ({ who }) => who)
  const presenceOf = await presenceOfPeople([...byPerson.keys()])
  const substituted = await db().presence.findMany({
    where: { participationId: { in: [...byPerson.keys()] }, substituteId: { not: null }, endedAt: null },
  })
  const t = wordsFor(locale, "seating")
  return [...byPerson].flatMap(([who, seats]): WaitingItem[] => {
    const { presence } = presenceOf(who)
    const missed = seats.flatMap((seat) => absentOf([who], presence, seat).map((away) => ({ ...seat, away })))
    const [first] = missed
    if (!first) return []
    const { eventId, name, startsAt, away, isPublished } = first
    const what = away.standing === "substituted" ? "substitute" : "leave"
    const scope = scopeParameter(away.scope, eventIn(events, eventId).zone, first.meetingId)
    const request = substituted.find((row) => row.participationId === who && isSame(scopeOf(row), away.scope))
    const form = new URLSearchParams({ what, who, scope, ...(request && { requestId: request.id }) })
    return [
      {
        code: "seat_to_clear",
        id: who,
        due: startsAt,
        kind: t("waiting.kind"),
        sentence: t("waiting.sentences.seat_to_clear", { name }),
        detail: listed(
          missed.map(({ title }) => title),
          locale,
        ),
        href: `/events/${eventId}/${isPublished ? `publish?only=${who}` : `change?${form}`}`,
        button: t("waiting.buttons.seat_to_clear"),
        marks: "seating",
        eventId,
      },
    ]
  })
}
