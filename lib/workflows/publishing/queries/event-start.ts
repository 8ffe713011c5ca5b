import { isOfCongress } from "@/lib/core/events/rules/assembly"
import { findEventStart } from "@/lib/core/meetings/rules/event-start"
import type { PublishedReading } from "@/lib/session/itineraries/queries/arrangements"
import type { ComingStart } from "../rules/first-mail"

/** What is still to come of an event's start, with the times and places of `plan`. The mark of the opening counts without publication. */
export async function loadComingStart({ tx, event, plan, now }: PublishedReading): Promise<ComingStart> {
  const marked = await tx.meeting.findMany({ where: { eventId: event.id, opensEvent: true }, select: { id: true } })
  const scheduled = plan.meetings
    .filter(({ startsAt, cancelled }) => startsAt && !cancelled)
    .map((meeting) => ({
      ...meeting,
      from: Date.parse(meeting.startsAt ?? ""),
      opensEvent: marked.some(({ id }) => id === meeting.id),
    }))
  const { registrations, opening } = findEventStart(scheduled.sort((a, b) => a.from - b.from))
  return {
    registrations: registrations.filter(({ endsAt }) => new Date(endsAt ?? 0) > now),
    opening: opening && opening.from > now.getTime() ? opening : undefined,
    opensCongress: isOfCongress(event) && opening?.opensEvent === true,
  }
}
