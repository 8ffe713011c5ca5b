import type { MeetingStateAnswers } from "@/lib/core/contracts/meeting-state"
import { db } from "@/lib/platform/db"

/** An incident belongs to no meeting, so every open one of the event is named. */
export const stillOpen: MeetingStateAnswers["stillOpen"] = async ({ event }) => {
  const incidents = await db().incident.findMany({
    where: { eventId: event.id, entries: { none: { kind: "ended" } } },
    select: { title: true, place: true },
    orderBy: { id: "asc" },
  })
  return incidents.map((values) => ({
    path: `/events/${event.id}/incidents`,
    sentence: { key: "stillOpen.incident", values },
  }))
}
