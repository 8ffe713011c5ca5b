import type { Reads, RowsRead } from "@/lib/core/contracts/facts"
import type { noticeTables } from "@/lib/core/notices/tables"
import { groupedBy } from "@/lib/kernel/grouped"
import { sortedBy } from "@/lib/kernel/tables/rows"
import type { Rows } from "@/lib/kernel/tables/table"
import { sentText } from "./rules/sent"
import type { CheckedText } from "./schema"
import type { proofreadingTables } from "./tables"

type Source = Rows<typeof proofreadingTables & typeof noticeTables> & { Letter: { noticeId: string | null }[] }
const reads = {
  Wording: "all",
  Notice: ["id", "kind", "meetingId", "title", "body"],
  Letter: ["noticeId"],
} as const satisfies Reads<Source>

/** The wordings, and the newest notice that was written about each meeting and about the event. */
function facts({ Wording, Notice, Letter }: RowsRead<Source, typeof reads>): { texts: readonly CheckedText[] } {
  const ofLetters = new Set(Letter.map(({ noticeId }) => noticeId))
  const written = sortedBy(Notice, ({ id }) => [id])
    .filter(({ id, kind }) => kind === "EXPLICIT" && !ofLetters.has(id))
    .reverse()
  const newest = [...groupedBy(written, ({ meetingId }) => meetingId).values()].flatMap(([first]) => first ?? [])
  return { texts: [...sortedBy(Wording, ({ id }) => [id]), ...newest.map(sentText)] }
}

export const proofreadingFacts = { reads, of: facts }
