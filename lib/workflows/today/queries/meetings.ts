import type { ListedMeeting } from "@/lib/core/contracts/today"
import { knownEvents } from "@/lib/core/events/queries/list"
import { answersInUse } from "@/lib/core/office/queries/areas"
import type { UserActor } from "@/lib/kernel/actor"
import { fromMinutes, type Interval } from "@/lib/kernel/interval"
import { db } from "@/lib/platform/db"
import { TODAY_PARTS } from "@/lib/workflows/nouns/answers/today"

/** The meetings of a period in the events that the actor knows of. Door staff do not see the draft of a published event. */
export async function loadMeetings(actor: UserActor, period: Interval): Promise<ListedMeeting[]> {
  const from = fromMinutes(period.from)
  const to = fromMinutes(period.to)
  const drafted = await db().meeting.findMany({
    where: {
      startsAt: { lt: to },
      endsAt: { gt: from },
      cancelledAt: null,
      event: { archivedAt: null, ...knownEvents(actor) },
    },
    select: {
      id: true,
      eventId: true,
      title: true,
      kind: true,
      startsAt: true,
      endsAt: true,
      roomId: true,
      otherRoomIds: true,
      parent: { select: { id: true, title: true } },
    },
    orderBy: [{ position: "asc" }, { id: "asc" }],
  })
  const parts = await answersInUse(TODAY_PARTS)
  const lists = await Promise.all(parts.flatMap(({ inPlaceOfDraft }) => inPlaceOfDraft?.(actor, period) ?? []))
  const published = new Map(lists.flatMap((list) => [...list]))
  return [
    ...drafted.filter(({ eventId }) => !published.has(eventId)),
    ...[...published.values()]
      .flat()
      .filter(({ startsAt, endsAt }) => startsAt && endsAt && startsAt < to && endsAt > from),
  ]
}
