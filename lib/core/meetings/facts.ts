import type { Reads, RowsRead } from "@/lib/core/contracts/facts"
import { groupedBy } from "@/lib/kernel/grouped"
import { dated, sortedBy } from "@/lib/kernel/tables/rows"
import type { Rows } from "@/lib/kernel/tables/table"
import { inOfficeOrder } from "./rules/office-order"
import { planOfRow } from "./rules/stored"
import type { MeetingPlan } from "./schema"
import type { meetingTables } from "./tables"

type Source = Rows<typeof meetingTables>
const reads = { Meeting: "all", MeetingScope: "all", AgendaItem: "all" } as const satisfies Reads<Source>

const ofMeetings = <Row extends { meetingId: string; position: number }>(rows: readonly Row[]): Map<string, Row[]> =>
  groupedBy(
    sortedBy(rows, ({ position }) => [position]),
    ({ meetingId }) => meetingId,
  )

function facts({ Meeting, MeetingScope, AgendaItem }: RowsRead<Source, typeof reads>): {
  meetings: readonly MeetingPlan[]
} {
  const scopes = ofMeetings(MeetingScope)
  const agendas = ofMeetings(AgendaItem)
  const meetings = Meeting.map((row) =>
    planOfRow({
      ...dated(row, "startsAt", "endsAt", "cancelledAt"),
      revision: row.revision ?? 0,
      scopes: scopes.get(row.id) ?? [],
      agenda: agendas.get(row.id) ?? [],
    }),
  )
  return { meetings: inOfficeOrder(meetings) }
}

export const meetingFacts = { reads, of: facts }
