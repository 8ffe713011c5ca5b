import { type OpenedMeetings, plansOpenedIn } from "@/lib/core/meetings/store/open"
import type { RowChange } from "@/lib/core/undo-steps/schema/rows"
import type { Tx } from "@/lib/platform/db"
import { findChanges, type PlanChanges } from "../rules/changes"
import { compareMeetings, type MeetingChanges } from "../rules/meetings"

export type Edited = PlanChanges & {
  readonly plans: readonly (MeetingChanges & Pick<OpenedMeetings, "event">)[]
}

/** From now on the database notes the people, answers, deaths, absences and task owners that this transaction changes. */
export const watchPlans = (tx: Tx): Promise<number> => tx.$executeRaw`SELECT set_config('huiwu.editing', 'on', true)`

/** Ends `watchPlans`, and compares the plans with what they were. */
export async function takeEdited(tx: Tx): Promise<Edited> {
  const [found] = await tx.$queryRaw<{ noted: RowChange[] | null }[]>`
    WITH noted AS (DELETE FROM "RowChange" WHERE "transactionId" = txid_current_if_assigned() AND "ofPlan" RETURNING *)
    SELECT set_config('huiwu.editing', 'off', true),
      (SELECT json_agg(json_build_object('table', "tableName", 'was', was, 'becomes', becomes) ORDER BY id) FROM noted) AS noted`
  const noted = found?.noted ?? []
  const eventIds = noted.flatMap(({ was, becomes }) =>
    was?.category === "AUDITOR" || becomes?.category === "AUDITOR" ? String((was ?? becomes)?.eventId) : [],
  )
  const where = { id: { in: [...new Set(eventIds)] }, kind: "meeting" }
  const single = eventIds.length > 0 ? await tx.event.findMany({ where, select: { id: true } }) : []
  return {
    ...findChanges(noted, new Set(single.map(({ id }) => id))),
    plans: plansOpenedIn(tx).map(({ event, initial, meetings }) => ({ event, ...compareMeetings(initial, meetings) })),
  }
}
