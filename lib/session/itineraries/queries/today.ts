import type { ListedMeeting, TodayPart } from "@/lib/core/contracts/today"
import { knownEvents } from "@/lib/core/events/queries/list"
import type { UserActor } from "@/lib/kernel/actor"
import { fromMinutes, type Interval } from "@/lib/kernel/interval"
import { pick } from "@/lib/kernel/pick"
import { db } from "@/lib/platform/db"
import { mayReadVersions } from "../policy"
import { latestPublished } from "./versions"

/** The published events that have a day in the period, in any time zone, each with its meetings. Planners see the draft instead. */
async function loadPublished(actor: UserActor, { from, to }: Interval): Promise<Map<string, ListedMeeting[]>> {
  const published = new Map<string, ListedMeeting[]>()
  if (mayReadVersions(actor)) return published
  const [first, last] = [from - 1440, to + 1440].map((minute) => fromMinutes(minute).toISOString().slice(0, 10))
  const events = await db().event.findMany({
    where: { kind: "event", archivedAt: null, startsOn: { lte: last }, endsOn: { gte: first }, ...knownEvents(actor) },
    select: { id: true },
  })
  for (const { id: eventId } of events) {
    const meetings = (await latestPublished(db(), eventId))?.snapshot.meetings
    const listed = meetings
      ?.filter(({ cancelled }) => !cancelled)
      .map(({ startsAt, endsAt, parentId, ...meeting }) => {
        const parent = meetings.find(({ id }) => id === parentId)
        return {
          ...pick(meeting, ["id", "title", "kind", "roomId", "otherRoomIds"]),
          eventId,
          startsAt: startsAt ? new Date(startsAt) : null,
          endsAt: endsAt ? new Date(endsAt) : null,
          parent: parent ? pick(parent, ["id", "title"]) : null,
        }
      })
    if (listed) published.set(eventId, listed)
  }
  return published
}

export const todayPart: TodayPart = { inPlaceOfDraft: loadPublished }
