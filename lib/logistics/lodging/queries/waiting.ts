import type { Waiting, WaitingItem } from "@/lib/core/contracts/waiting"
import { eventFor } from "@/lib/core/events/queries/access"
import { listed } from "@/lib/kernel/listed"
import { dayAfter } from "@/lib/kernel/when/days"
import { instantOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { mayLodge } from "../policy"
import { lacking, tonightOf } from "../rules/situation"
import { lodgingState } from "./page-data"

const DAYS_AHEAD = 14

/** The events among these in which somebody has no bed and may need one. It lets through all whom the rules could name. */
const withPeopleUnlodged = (ids: readonly string[]): Promise<{ id: string }[]> => db().$queryRaw`
  SELECT DISTINCT place."eventId" AS id FROM "Participation" place LEFT JOIN "BedNeed" need ON need."participationId" = place.id
  WHERE place."eventId" IN (SELECT "eventId" FROM "Hotel" WHERE "eventId" = ANY(${ids}))
    AND NOT EXISTS (SELECT FROM "Stay" WHERE "participationId" = place.id)
    AND (need."arrivesOn" IS NOT NULL OR need."participationId" IS NULL AND (place."standsForId" IS NOT NULL
      OR EXISTS (SELECT FROM "UnitReply" WHERE "participationId" = place.id AND content->>'nights' <> '0')
      OR EXISTS (SELECT FROM "GroupBedNeed" whole WHERE whole."eventId" = place."eventId"
        AND (whole."groupId" = place."groupId" OR whole.category = place.category))))
    AND NOT EXISTS (SELECT FROM "Presence" WHERE "participationId" = place.id AND decision = 'APPROVED' AND answer <> 'ATTEND'
      AND num_nonnulls("endedAt", "meetingId", "noticeId", "from") = 0)`

/** People without a bed in the events that begin soon, for those who lodge them. */
export const waiting: Waiting = async ({ actor, now, locale, events }) => {
  const soon = [...events.values()].filter(({ membership, startsOn, endsOn, zone }) => {
    const tonight = tonightOf(now, zone)
    return mayLodge(actor, membership) && startsOn <= dayAfter(tonight, DAYS_AHEAD) && tonight <= endsOn
  })
  if (soon.length === 0) return []
  const t = wordsFor(locale, "lodging")
  const items: WaitingItem[] = []
  for (const { id } of await withPeopleUnlodged(soon.map((event) => event.id))) {
    const event = (await eventFor(actor, id))?.event
    const people = event ? lacking((await lodgingState(event, now)).situation).filter(({ stay }) => !stay) : []
    const [first] = people.map(({ wanted }) => wanted?.arrivesOn ?? "").sort()
    if (!event || !first) continue
    const due = instantOf(first, "12:00", event.zone)
    items.push({
      code: "beds_to_allocate",
      id,
      eventId: id,
      due: due && due > now ? due : now,
      kind: t("title"),
      sentence: t("toDo.sentence", { count: people.length }),
      detail: listed(
        people.slice(0, 5).map(({ person }) => person.name),
        locale,
      ),
      href: `/events/${id}/lodging`,
      button: t("toDo.button"),
      marks: "lodging",
    })
  }
  return items
}
