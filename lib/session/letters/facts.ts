import type { Reads, RowsRead } from "@/lib/core/contracts/facts"
import { worksFor } from "@/lib/core/events/rules/lead-time"
import type { EventPart, OfficePart } from "@/lib/core/findings/rules/details"
import type { PlanPart } from "@/lib/core/meetings/checks"
import type { noticeTables } from "@/lib/core/notices/tables"
import { toMinutes } from "@/lib/kernel/interval"
import { byId, rowAt, sortedBy } from "@/lib/kernel/tables/rows"
import type { Rows } from "@/lib/kernel/tables/table"
import { lastMinuteToSend } from "./rules/due"
import { type LetterFacts, letterContent } from "./schema"
import type { letterTables } from "./tables"

type Source = Rows<typeof letterTables & typeof noticeTables>
const reads = {
  Letter: ["id", "content", "signedAt", "noticeId"],
  LetterFile: ["letterId"],
  Notice: ["id", "createdAt"],
} as const satisfies Reads<Source>

function facts(
  { Letter, LetterFile, Notice }: RowsRead<Source, typeof reads>,
  { event, office, plan }: EventPart & OfficePart & PlanPart,
): { letters: readonly LetterFacts[] } {
  const notices = byId(Notice)
  const works = worksFor(event, office.ownDays)
  const letters = sortedBy(Letter, ({ id }) => [id]).map(({ id, content, signedAt, noticeId }) => {
    const letter = letterContent.parse(content)
    return {
      ...letter,
      id,
      signed: signedAt !== null,
      files: LetterFile.filter(({ letterId }) => letterId === id).length,
      sentAt: noticeId === null ? null : toMinutes(new Date(rowAt(notices, noticeId).createdAt)),
      dueAt: lastMinuteToSend(letter, plan.meetings, event.zone, works),
    }
  })
  return { letters: letters.filter(({ kind }) => kind !== "minutes") }
}

export const letterFacts = { reads, of: facts }
