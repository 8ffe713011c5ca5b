import { officeSettingsOf } from "@/lib/office/queries/settings"
import type { Tx } from "@/lib/platform/db"
import { leadDeadline } from "../rules/lead-time"
import type { EventHead } from "../schema"

/** Counts anew the deadlines of unfinished tasks that have a lead time in working days. Call it when meetings or the event have moved. */
export async function recountLeadTimes(
  tx: Tx,
  event: Pick<EventHead, "id" | "startsOn" | "endsOn" | "zone">,
): Promise<void> {
  const tasks = await tx.$queryRaw<{ id: string; leadDays: number; startsAt: Date | null }[]>`
    SELECT task.id, task."leadDays", meeting."startsAt" FROM "Task" task LEFT JOIN "Meeting" meeting ON meeting.id = task."meetingId"
    WHERE task."eventId" = ${event.id} AND task.status <> 'DONE' AND task."leadDays" IS NOT NULL
      AND (meeting.id IS NULL OR meeting."startsAt" IS NOT NULL)`
  if (tasks.length === 0) return
  const { ownDays } = await officeSettingsOf(tx)
  const deadlines = tasks.map(({ leadDays, startsAt }) =>
    leadDeadline(leadDays, startsAt, event, ownDays).toISOString(),
  )
  await tx.$executeRaw`
    UPDATE "Task" SET "dueAt" = due.at, revision = revision + 1
    FROM unnest(${tasks.map(({ id }) => id)}::text[], ${deadlines}::timestamptz[]) AS due (id, at)
    WHERE "Task".id = due.id AND "dueAt" IS DISTINCT FROM due.at`
}
