import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import { participantsOf } from "@/lib/core/people/queries/participants"
import { presenceOf } from "@/lib/core/presence/queries/presence"
import { PREPARED } from "@/lib/platform/db"
import { narrowedTo } from "../rules/narrowed"
import type { ScheduleReading } from "./arrangements"

/**
 * The reading with the plan and the state of only its people, of these `others`, and of those whom any of them stands in for. Its `only`
 * lists them all. A reading that brings a state stays whole, because its substitutes may not be stored yet.
 */
export async function narrowReading(
  reading: ScheduleReading,
  others: readonly string[] = [],
): Promise<ScheduleReading> {
  const { tx, event, plan, state } = reading
  if (!reading.only || state) return { ...reading, only: undefined }
  const rows = await tx.$queryRaw<{ id: string }[]>`
    ${PREPARED} WITH RECURSIVE own(id) AS (
      SELECT unnest(${[...reading.only, ...others]}::text[])
      UNION SELECT principal.id FROM own, LATERAL (SELECT "standsForId" AS id FROM "Participation" WHERE id = own.id
        UNION ALL SELECT "participationId" FROM "Presence" WHERE "substituteId" = own.id) principal WHERE principal.id IS NOT NULL)
    SELECT id FROM own`
  const only = rows.map(({ id }) => id)
  return {
    ...reading,
    only,
    plan: plan && narrowedTo(plan, only),
    state: {
      participants: (await participantsOf(event.id, tx, only)).filter(({ entryKind }) => entryKind !== "tasksOnly"),
      meetings: plan ? await meetingPlansOf(event.id, tx, null, { withLists: false }) : [],
      presence: await presenceOf(event.id, tx, only),
    },
  }
}
