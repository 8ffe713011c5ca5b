import { db } from "@/lib/platform/db"
import { type EventStage, stageOf } from "../rules/stage"
import type { EventHead } from "../schema"

/** The stage of an event. Callers check permissions. */
export async function eventStage(event: EventHead, now: Date): Promise<EventStage> {
  const row = await db().event.findUnique({
    where: { id: event.id },
    select: { archivedAt: true, versions: { where: { status: "PUBLISHED" }, take: 1, select: { id: true } } },
  })
  return stageOf({ ...event, archived: row?.archivedAt !== null }, (row?.versions.length ?? 0) > 0, now)
}
