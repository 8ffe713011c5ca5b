import type { Reads, RowsRead } from "@/lib/core/contracts/facts"
import { dated } from "@/lib/kernel/tables/rows"
import type { Rows } from "@/lib/kernel/tables/table"
import type { Close } from "./schema"
import type { meetingStateTables } from "./tables"

type Source = Rows<typeof meetingStateTables>
const reads = { MeetingState: ["meetingId", "phase", "since"] } as const satisfies Reads<Source>

export type ClosedFacts = { readonly closes: readonly Close[]; readonly closedIds: readonly string[] }

function facts({ MeetingState }: RowsRead<Source, typeof reads>): ClosedFacts {
  const closes = MeetingState.filter(({ phase }) => phase === "closed").map((row) => dated(row, "since"))
  return { closes, closedIds: closes.map(({ meetingId }) => meetingId) }
}

export const meetingStateFacts = { reads, of: facts }
