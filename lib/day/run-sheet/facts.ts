import type { Reads, RowsRead } from "@/lib/core/contracts/facts"
import { millisecondsOf, sortedBy } from "@/lib/kernel/tables/rows"
import type { Rows } from "@/lib/kernel/tables/table"
import { printedFormat } from "@/lib/session/documents/schema/printed"
import type { documentTables } from "@/lib/session/documents/tables"
import { kindOfPaper, readPaperMark } from "./rules/printed"
import { printedMarks, runContent, type StoredSheet } from "./schema"
import { RUN_PAPERS } from "./schema/choices"
import type { runSheetTables } from "./tables"

type Source = Rows<typeof runSheetTables & typeof documentTables>
const reads = {
  RunSheet: "all",
  PrintRecord: ["id", "kind", "meetingId", "contents", "createdAt"],
} as const satisfies Reads<Source>
type SheetRows = RowsRead<Source, typeof reads>

/** The marks of the newest prints of a meeting's papers. */
function readRecordedMarks(prints: SheetRows["PrintRecord"], meetingId: string): StoredSheet["recorded"] {
  return Object.fromEntries(
    RUN_PAPERS.map((paper) => {
      const own = prints.filter((print) => print.meetingId === meetingId && print.kind === kindOfPaper(paper))
      const contents = sortedBy(own, ({ createdAt, id }) => [millisecondsOf(createdAt), id]).at(-1)?.contents
      return [paper, contents ? readPaperMark(printedFormat.open(contents)) : undefined]
    }),
  )
}

const facts = ({ RunSheet, PrintRecord }: SheetRows): { sheets: readonly StoredSheet[] } => ({
  sheets: sortedBy(RunSheet, ({ meetingId }) => [meetingId]).map(({ meetingId, content, printed, revision = 0 }) => ({
    ...runContent.parse(content),
    meetingId,
    revision,
    printed: printedMarks.parse(printed),
    recorded: readRecordedMarks(PrintRecord, meetingId),
  })),
})

export const runSheetFacts = { reads, of: facts }
