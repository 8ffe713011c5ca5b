import type { Reads, RowsRead } from "@/lib/core/contracts/facts"
import type { EventPart, NowPart } from "@/lib/core/findings/rules/details"
import type { PlanPart } from "@/lib/core/meetings/checks"
import type { PresenceFacts } from "@/lib/core/presence/facts"
import { dated } from "@/lib/kernel/tables/rows"
import type { Rows } from "@/lib/kernel/tables/table"
import { type RotaSources, rotaFacts } from "./rules/engagements"
import { followedMeetings, followMeetings } from "./rules/follow"
import { readRotaShifts } from "./rules/stored"
import type { RotaFacts } from "./schema"
import type { shiftTables } from "./tables"

type Source = Rows<typeof shiftTables>
const reads = { DutyShift: "all", ShiftHolder: "all", DutyLeave: "all" } as const satisfies Reads<Source>
export type RotaRows = RowsRead<Source, typeof reads>

function facts(
  rows: RotaRows,
  { event, plan, presence, now }: EventPart & NowPart & PlanPart & PresenceFacts,
  others?: Pick<RotaSources, "duty" | "elsewhere">,
): { rota: RotaFacts } {
  const stored = readRotaShifts(rows.DutyShift, rows.ShiftHolder)
  const shifts = stored.length > 0 ? followMeetings(stored, followedMeetings(plan.meetings, plan.rooms), now) : []
  const duty = rows.DutyShift.flatMap(({ holderId, ...row }) =>
    holderId ? [{ ...dated(row, "startsAt", "endsAt"), participationId: holderId }] : [],
  )
  const away = rows.DutyLeave.map((row) => dated(row, "startsAt", "endsAt"))
  return { rota: rotaFacts({ ...plan, event, shifts, helperIds: [], presence, away, duty, ...others }) }
}

export const shiftFacts = { reads, of: facts }
