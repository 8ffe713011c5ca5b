import type { Reads, RowsRead } from "@/lib/core/contracts/facts"
import { sortedBy } from "@/lib/kernel/tables/rows"
import type { Rows } from "@/lib/kernel/tables/table"
import { printedMarks, runContent, type StoredSheet } from "./schema"
import type { runSheetTables } from "./tables"

type Source = Rows<typeof runSheetTables>
const reads = { RunSheet: "all" } as const satisfies Reads<Source>

const facts = ({ RunSheet }: RowsRead<Source, typeof reads>): { sheets: readonly StoredSheet[] } => ({
  sheets: sortedBy(RunSheet, ({ meetingId }) => [meetingId]).map(({ meetingId, content, printed, revision = 0 }) => ({
    ...runContent.parse(content),
    meetingId,
    revision,
    printed: printedMarks.parse(printed),
  })),
})

export const runSheetFacts = { reads, of: facts }
