import type { Tx } from "@/lib/platform/db"
import { type EventDays, leadContextOf, openDeadlinesOf } from "../queries/deadlines"
import { type MeetingTimes, movedDeadlines } from "../rules/lead-time"

/**
 * Stores the deadlines of unfinished tasks as `movedDeadlines` gives them. Call it when meetings or the event have moved, with the
 * meetings as they were `earlier` and are `now`, and for `only` those tasks that were finished or deleted meanwhile.
 */
export async function recountLeadTimes(
  tx: Tx,
  event: EventDays,
  {
    earlier = [],
    now,
    only,
  }: { earlier?: readonly MeetingTimes[]; now?: readonly MeetingTimes[]; only?: ReadonlySet<string> } = {},
): Promise<void> {
  const tasks = (await openDeadlinesOf(event.id, tx)).filter(({ id }) => only?.has(id) ?? true)
  if (tasks.length === 0) return
  await storeDeadlines(tx, movedDeadlines(tasks, earlier, await leadContextOf(event, tx, now)))
}

/** Gives these tasks their new deadlines, in one statement. A start keeps its distance. */
export async function storeDeadlines(
  tx: Tx,
  moved: readonly { readonly id: string; readonly dueAt: Date }[],
): Promise<void> {
  if (moved.length === 0) return
  await tx.$executeRaw`
    UPDATE "Task" SET "dueAt" = due.at, "startsAt" = due.at - extract(epoch FROM "dueAt" - "startsAt") * interval '1 second',
      revision = revision + 1
    FROM unnest(${moved.map(({ id }) => id)}::text[], ${moved.map(({ dueAt }) => dueAt.toISOString())}::timestamptz[]) AS due (id, at)
    WHERE "Task".id = due.id`
}
