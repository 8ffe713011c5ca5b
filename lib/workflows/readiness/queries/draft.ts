import type { EventHead } from "@/lib/core/events/schema"
import { type KnownPlan, readPlan } from "@/lib/core/meetings/queries/known-plan"
import type { Tx } from "@/lib/platform/db"
import { conflictPlan } from "@/lib/schedule/conflicts/queries/plan"
import { seatingStates } from "@/lib/seating/queries/overview"
import { rostrumAlarms } from "@/lib/seating/queries/release"
import { situationsIn } from "@/lib/seating/queries/situation"
import { seatedMeetings } from "@/lib/seating/rules/states"
import { taskRecords } from "@/lib/session/tasks/queries/tasks"

// The parts of the snapshot that a late change must not make worse, from the plan that it has `read` already. Callers check
// permissions.

/** What the checks of the schedule and of the key tasks read. */
async function scheduleSnapshot(event: EventHead, tx: Tx, read?: KnownPlan) {
  const plan = await conflictPlan(read ?? (await readPlan(event, tx)), tx)
  const closedIds = plan.meetings.filter(({ closed }) => closed).map(({ id }) => id)
  return { plan, closedIds, tasks: await taskRecords(event.id, tx) }
}

/** The same with the seats. */
export async function draftSnapshot(event: EventHead, tx: Tx, read?: KnownPlan) {
  const schedule = await scheduleSnapshot(event, tx, read)
  const situations = await situationsIn({ eventId: event.id, ...schedule.plan }, null, tx)
  const states = await seatingStates(event, tx, situations)
  return { ...schedule, seating: seatedMeetings(states, await rostrumAlarms(event, situations, tx)) }
}
