import type { CurrentEvent, Waiting, WaitingInput, WaitingItem } from "@/lib/core/contracts/waiting"
import { mayRunEvent } from "@/lib/core/events/policy"
import { eventIn, goesOn, idsWhere } from "@/lib/core/events/queries/current"
import { ON_LIST } from "@/lib/core/people/queries/listing"
import { barsIn } from "@/lib/core/presence/queries/bars"
import { mandatesOf } from "@/lib/core/presence/queries/mandates"
import { presenceOf } from "@/lib/core/presence/queries/presence"
import { awayFrom } from "@/lib/core/presence/rules/at-meeting"
import { barredOnList } from "@/lib/core/presence/rules/mandates"
import { scopeCovers, scopeOfPart } from "@/lib/core/presence/rules/scope"
import { leavePart } from "@/lib/core/presence/schema"
import { dayOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"

async function outOfOfficeIn(event: CurrentEvent, { now, locale }: WaitingInput): Promise<WaitingItem[]> {
  const { id: eventId, zone } = event
  const [mandates, presence, rows] = await Promise.all([
    mandatesOf(eventId),
    presenceOf(eventId),
    db().meeting.findMany({
      where: { eventId, id: { notIn: [...event.closedIds] }, cancelledAt: null, startsAt: { gt: now } },
      select: { id: true, startsAt: true },
      orderBy: { startsAt: "asc" },
    }),
  ])
  const meetings = rows.flatMap(({ id, startsAt }) =>
    startsAt ? { meetingId: id, startsAt, barred: barredOnList(mandates, startsAt) } : [],
  )
  const last = meetings.at(-1)
  if (!last) return []
  const people = await db().participation.findMany({
    where: { ...ON_LIST, id: { in: [...last.barred].filter((id) => !awayFrom(presence, id, last)) } },
    select: { id: true, person: { select: { name: true } } },
    orderBy: { id: "asc" },
  })
  if (people.length === 0) return []
  const barOf = await barsIn(eventId, [...last.barred])
  const t = wordsFor(locale, "attendance.outOfOffice")
  return people.map(({ id: who, person: { name } }): WaitingItem => {
    const first = meetings.find((meeting) => meeting.barred.has(who) && !awayFrom(presence, who, meeting)) ?? last
    // They keep their place at the meetings that they may still attend.
    const day = dayOf(first.startsAt, zone)
    const scope =
      ["event", `day:${day}`, `afternoon:${day}`].find((part) => {
        const whole = scopeOfPart(leavePart.parse(part), event)
        return whole && scopeCovers(whole, first) && barOf(who, whole, now)
      }) ?? `meeting:${first.meetingId}`
    return {
      code: "out_of_office",
      id: who,
      due: first.startsAt,
      kind: t("kind"),
      sentence: t("sentence", { name }),
      detail: t("detail"),
      href: `/events/${eventId}/change?${new URLSearchParams({ what: "leave", who, scope })}`,
      button: t("open"),
      marks: "change",
      eventId,
    }
  })
}

/**
 * Deputies whom a published event still plans for after their mandate. A membership that has ended before an event that is still to
 * begin is left to the offers of the directory.
 */
export const waiting: Waiting = async (input) => {
  const { actor, now, zone, events } = input
  const eventIds = idsWhere(events, (event) => goesOn(event, now) && mayRunEvent(actor, event.membership))
  if (eventIds.length === 0) return []
  const touched = await db().$queryRaw<{ id: string }[]>`
    SELECT e.id FROM "Event" e
    WHERE e.id = ANY(${eventIds}) AND EXISTS (SELECT FROM "PlanVersion" WHERE "eventId" = e.id AND status = 'PUBLISHED') AND (
      EXISTS (SELECT FROM "MandateChange" change JOIN "Participation" place ON place.id = change."participationId" WHERE place."eventId" = e.id)
      OR EXISTS (
        SELECT FROM "BodyMember" member JOIN "Participation" place USING ("personId")
        WHERE member."bodyId" = e."bodyId" AND place."eventId" = e.id AND member."untilDay" < e."endsOn"
          AND (e."startsOn" < ${dayOf(now, zone)} OR member."untilDay" >= e."startsOn")))
    ORDER BY e.id`
  return (await Promise.all(touched.map(({ id }) => outOfOfficeIn(eventIn(events, id), input)))).flat()
}
