import type { Reads, RowsRead } from "@/lib/core/contracts/facts"
import type { EventPart, OfficePart } from "@/lib/core/findings/rules/details"
import type { PresenceFacts } from "@/lib/core/presence/facts"
import { toMinutes } from "@/lib/kernel/interval"
import { dated, millisecondsOf, sortedBy } from "@/lib/kernel/tables/rows"
import type { Rows } from "@/lib/kernel/tables/table"
import { leaveFromDuty } from "@/lib/session/shifts/rules/away"
import { POST_ROLE } from "@/lib/session/shifts/schema"
import type { shiftTables } from "@/lib/session/shifts/tables"
import { shiftOfRow } from "./rules/stored"
import type { DutyFacts, Shift } from "./schema"
import type { dutyTables } from "./tables"

type Source = Rows<typeof dutyTables & typeof shiftTables>
const reads = { DutyShift: "all", DutyMember: "all", DutyLeave: "all" } as const satisfies Reads<Source>
export type DutyRows = RowsRead<Source, typeof reads>

/** The shifts that people of this roster keep in other events, and since when each has had their role in any event. */
export type DutyElsewhere = {
  readonly shifts: readonly Shift[]
  readonly since: ReadonlyMap<string, Date | null>
  /** For those who have left all bodies of the directory since they were put on this list: the time after their last day. */
  readonly gone: DutyFacts["leave"]
}

function facts(
  rows: DutyRows,
  { event, office: { ownDays }, presence }: EventPart & OfficePart & PresenceFacts,
  elsewhere?: DutyElsewhere,
): { duty: DutyFacts } {
  const roster = rows.DutyShift.filter(({ role }) => role !== POST_ROLE)
  const shifts = sortedBy(roster, ({ startsAt, role }) => [millisecondsOf(startsAt), role]).map(
    ({ eventId: _, revision = 0, ...row }) =>
      shiftOfRow({ ...dated(row, "startsAt", "endsAt", "takenAt"), revision }, { zone: event.zone, ownDays }),
  )
  const members = sortedBy(rows.DutyMember, ({ participationId }) => [participationId]).map((row) => {
    const since = elsewhere?.since.get(row.participationId) ?? dated(row, "since").since
    return { id: row.participationId, role: row.role, since: since && toMinutes(since) }
  })
  const ids = new Set([...members.map(({ id }) => id), ...shifts.flatMap(({ holderId }) => holderId ?? [])])
  const leave = sortedBy(rows.DutyLeave, ({ startsAt }) => [millisecondsOf(startsAt)])
    .filter(({ participationId }) => ids.has(participationId))
    .map((row) => dated(row, "startsAt", "endsAt"))
  return {
    duty: {
      shifts,
      elsewhere: elsewhere?.shifts ?? [],
      members,
      leave: [...leaveFromDuty(leave, [...ids], event, presence), ...(elsewhere?.gone ?? [])],
      restMinutes: event.settings.limits.dutyRestHours * 60,
    },
  }
}

export const dutyFacts = { reads, of: facts }
