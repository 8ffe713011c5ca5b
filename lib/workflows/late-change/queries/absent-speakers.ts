import type { CurrentEvent, WaitingInput, WaitingItem } from "@/lib/core/contracts/waiting"
import { hasGuestList } from "@/lib/core/events/rules/assembly"
import { eventSettings } from "@/lib/core/events/schema"
import { presenceOfPeople } from "@/lib/core/presence/queries/presence"
import { absentOf } from "@/lib/core/presence/rules/at-meeting"
import { groupedBy } from "@/lib/kernel/grouped"
import { listed } from "@/lib/kernel/listed"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"

type Billed = { who: string; name: string; meetingId: string; title: string; startsAt: Date }

/** The speakers and chairs of a conference who do not come, while its sessions still name them. An item has the id of its person. */
export async function listAbsentSpeakers(
  { id: eventId, closedIds }: CurrentEvent,
  { now, locale }: WaitingInput,
): Promise<WaitingItem[]> {
  const billed = await db().$queryRaw<Billed[]>`
    SELECT DISTINCT place.id AS who, person.name, m.id AS "meetingId", m.title, m."startsAt"
    FROM "Meeting" m JOIN "MeetingScope" scope ON scope."meetingId" = m.id
      JOIN "Participation" place ON place.id = scope."participationId" JOIN "Person" person ON person.id = place."personId"
    WHERE m."eventId" = ${eventId} AND m."cancelledAt" IS NULL AND m."endsAt" > ${now} AND scope.role IN ('SPEAK', 'CHAIR') AND EXISTS (
      SELECT FROM "Presence" WHERE "participationId" = place.id AND decision = 'APPROVED' AND "endedAt" IS NULL)
    ORDER BY m."startsAt", m.id, place.id`
  if (billed.length === 0) return []
  const row = await db().event.findUniqueOrThrow({ where: { id: eventId }, select: { kind: true, settings: true } })
  const event = { ...row, settings: eventSettings.parse(row.settings) }
  if (!hasGuestList(event)) return []
  const isPublished = (await db().planVersion.count({ where: { eventId, status: "PUBLISHED" } })) > 0
  const presenceOf = await presenceOfPeople(billed.map(({ who }) => who))
  const missed = billed.filter(
    ({ who, ...session }) =>
      !closedIds.includes(session.meetingId) && absentOf([who], presenceOf(who).presence, session).length > 0,
  )
  const t = wordsFor(locale, "lateChange")
  return [...groupedBy(missed, ({ who }) => who).values()].flatMap(([first, ...others]): WaitingItem | [] => {
    if (!first) return []
    const { who, name, meetingId, startsAt } = first
    const titles = [first, ...others].map(({ title }) => title)
    return {
      code: "speaker_away",
      id: who,
      due: startsAt,
      goesFirst: true,
      kind: t("title"),
      sentence: t("speakerAway.sentence", { name, sessions: listed(titles, locale) }),
      detail: t("speakerAway.detail"),
      href: `/events/${eventId}/${isPublished ? `publish?only=${who}` : `schedule?meeting=${meetingId}`}`,
      button: t(isPublished ? "toReview.button" : "speakerAway.open"),
      marks: isPublished ? "publish" : "schedule",
      eventId,
    }
  })
}
