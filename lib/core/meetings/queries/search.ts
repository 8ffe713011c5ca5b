import type { SearchHit, SearchQuestion } from "@/lib/core/contracts/search"
import { idsKeeping } from "@/lib/core/imports/queries/kept"
import { dayAndTime, dayOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"

export const order = 30

/** So many meetings are found by their kept columns alone. */
const BY_KEPT = 5

/** The meetings of the event that is open. */
export async function search({ event, locale, best, query }: SearchQuestion): Promise<SearchHit[]> {
  if (!event) return []
  const meetings = await db().meeting.findMany({
    where: { eventId: event.id, cancelledAt: null },
    select: { id: true, title: true, startsAt: true, room: { select: { name: true } } },
    orderBy: [{ startsAt: { sort: "asc", nulls: "last" } }, { position: "asc" }],
  })
  const keeping = new Set(await idsKeeping(db(), "Meeting", query))
  const found = new Set([
    ...best(meetings, ({ title }) => title),
    ...meetings.filter(({ id }) => keeping.has(id)).slice(0, BY_KEPT),
  ])
  return [...found].map(({ id, title, startsAt, room }) => ({
    kind: "meeting",
    key: id,
    text: title,
    aside:
      [startsAt && dayAndTime(startsAt, event.zone, locale), room?.name].filter(Boolean).join(" · ") ||
      wordsFor(locale, "meetings")("found"),
    href: `/events/${event.id}/schedule${startsAt ? `?day=${dayOf(startsAt, event.zone)}` : ""}`,
  }))
}
