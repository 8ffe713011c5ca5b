import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { toMinutes } from "@/lib/kernel/interval"
import { db, type Tx } from "@/lib/platform/db"
import type { LeadContext, MeetingTimes, TaskDeadline } from "../rules/lead-time"
import type { EventHead } from "../schema"

export type EventDays = Pick<EventHead, "id" | "startsOn" | "endsOn" | "zone">

async function meetingTimesOf(eventId: string, tx: Tx): Promise<MeetingTimes[]> {
  const rows = await tx.meeting.findMany({
    where: { eventId },
    select: { id: true, startsAt: true, endsAt: true, cancelledAt: true },
  })
  return rows.map(({ id, startsAt, endsAt, cancelledAt }) => ({
    id,
    from: startsAt && toMinutes(startsAt),
    to: endsAt && toMinutes(endsAt),
    cancelled: cancelledAt !== null,
  }))
}

/** What the deadlines of an event are counted from. `known`: its meetings, if they have been read already. Callers check permissions. */
export async function leadContextOf(
  { id: eventId, startsOn, endsOn, zone }: EventDays,
  tx: Tx = db(),
  known?: readonly MeetingTimes[],
): Promise<LeadContext> {
  const meetings = known ?? (await meetingTimesOf(eventId, tx))
  return { event: { startsOn, endsOn, zone }, ownDays: (await officeSettingsOf(tx)).ownDays, meetings }
}

/** The deadlines of an event's unfinished tasks, soonest first. Callers check permissions. */
export const openDeadlinesOf = (eventId: string, tx: Tx) => tx.$queryRaw<
  (TaskDeadline & { id: string; ownerId: string | null })[]
>`
  SELECT id, "ownerId", "meetingId", stage, "leadDays", "leadMinutes", "dueAt" FROM "Task"
  WHERE "eventId" = ${eventId} AND status <> 'DONE' ORDER BY "dueAt", id`
