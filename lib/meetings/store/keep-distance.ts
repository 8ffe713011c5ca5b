import type { EventHead } from "@/lib/events/schema"
import { recountLeadTimes } from "@/lib/events/store/lead-times"
import type { Tx } from "@/lib/platform/db"
import type { Shift } from "./open"

/**
 * Moves the deadlines of unfinished tasks with their meetings: what was due fourteen hours before one still is. Every change of a
 * meeting's time calls this, also an import and an undo.
 */
export async function keepDistance(tx: Tx, event: EventHead, shifts: readonly Shift[]): Promise<void> {
  if (shifts.length === 0) return
  const ids = shifts.map((shift) => shift.meetingId)
  const minutes = shifts.map((shift) => shift.minutes)
  await tx.$executeRaw`
    UPDATE "Task" SET "dueAt" = "dueAt" + shift.minutes * interval '1 minute', revision = revision + 1
    FROM unnest(${ids}::text[], ${minutes}::int[]) AS shift(id, minutes)
    WHERE "Task"."meetingId" = shift.id AND "Task".status <> 'DONE' AND "dueAt" IS NOT NULL AND "leadDays" IS NULL`
  await recountLeadTimes(tx, event)
}
