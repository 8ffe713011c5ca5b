import { db, type Tx } from "@/lib/platform/db"
import { RESPONDERS } from "@/lib/workflows/publishing/queries/responders"
import { leaveIdOf } from "../rules/record"
import { type ChangeRecord, recordFormat } from "../schema/record"
import type { StoredChange } from "./unpublished"

/** Whether an answer has passed on tasks, shifts or other work. Chairs and speakers are part of the schedule, and are changed there. */
export function hasPassedWork({ by, kept, atOnce }: ChangeRecord["answers"][number]): boolean {
  const responder = RESPONDERS.get(by)
  return Boolean(responder?.passesRoles && !responder.beforeSeats && !atOnce && Array.isArray(kept) && kept.length > 0)
}

/** The late changes that have passed on the work of somebody on leave, by the id of the leave. Callers check permissions. */
export async function loadHandedOver(
  eventId: string,
  leaveIds: readonly string[],
  tx: Tx = db(),
): Promise<Map<string, StoredChange>> {
  if (leaveIds.length === 0) return new Map()
  const rows = await tx.$queryRaw<{ id: string; record: unknown }[]>`
    SELECT id, record FROM "LateChange" WHERE "eventId" = ${eventId} AND "undoneAt" IS NULL
      AND coalesce(record->>'presenceId', record->>'standingLeaveId') = ANY(${leaveIds}) ORDER BY id`
  const changes = rows.map(({ id, record }) => ({ id, record: recordFormat.open(record) }))
  return new Map(
    changes
      .filter(({ record }) => record.answers.some(hasPassedWork))
      .map((change) => [leaveIdOf(change.record) ?? "", change]),
  )
}
