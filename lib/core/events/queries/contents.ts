import { db, type Tx } from "@/lib/platform/db"
import type { EventContents } from "../schema"

/** Counts what would be deleted with an event. Callers check permissions. */
export async function contentsOf(eventId: string, tx: Tx = db()): Promise<EventContents> {
  const where = { where: { eventId } }
  const [people, groups, meetings, seatingPlans, notices, tasks, versions] = await Promise.all([
    tx.participation.count(where),
    tx.group.count(where),
    tx.meeting.count(where),
    tx.seatingPlan.count(where),
    tx.notice.count(where),
    tx.task.count(where),
    tx.planVersion.count(where),
  ])
  return { people, groups, meetings, seatingPlans, notices, tasks, versions }
}
