import type { Reads, RowsRead } from "@/lib/core/contracts/facts"
import { isSmallMeeting } from "@/lib/core/events/schema"
import type { EventPart } from "@/lib/core/findings/rules/details"
import type { ClosedFacts } from "@/lib/core/meeting-state/facts"
import { dated, millisecondsOf, sortedBy } from "@/lib/kernel/tables/rows"
import type { Rows } from "@/lib/kernel/tables/table"
import type { Presence } from "./rules/at-meeting"
import { presenceOfRows } from "./rules/stored"
import type { presenceTables } from "./tables"

type Source = Rows<typeof presenceTables>
const reads = {
  Presence: [
    "id",
    "participationId",
    "meetingId",
    "noticeId",
    "from",
    "to",
    "answer",
    "reason",
    "substituteName",
    "substitutePost",
    "substituteId",
    "seenVersion",
    "saidAt",
    "decision",
    "decidedByName",
    "enteredByName",
    "selfApproved",
    "decidedAt",
    "endedAt",
  ],
} as const satisfies Reads<Source>
type Read = RowsRead<Source, typeof reads>

export type StandingAnswer = Read["Presence"][number]
export type PresenceFacts = {
  /** All answers that have not ended. */
  readonly answers: readonly StandingAnswer[]
  /** What holds of the coming of everybody who asked for leave or a substitute. */
  readonly presence: Presence
}

function facts(rows: Read, { event, closes }: EventPart & ClosedFacts): PresenceFacts {
  const answers = rows.Presence.filter(({ endedAt }) => endedAt === null)
  const aboutComing = rows.Presence.filter(({ noticeId }) => noticeId === null)
  const absences = aboutComing.filter(
    ({ answer, endedAt }) => answer !== "ATTEND" && (endedAt === null || closes.length > 0),
  )
  const asking = new Set(absences.map((row) => row.participationId))
  const asked = aboutComing.filter(({ participationId }) => asking.has(participationId))
  const earliestFirst = sortedBy(asked, ({ saidAt, id }) => [millisecondsOf(saidAt), id])
  return {
    answers,
    presence: presenceOfRows(
      earliestFirst.map((row) => dated(row, "from", "to", "saidAt", "decidedAt", "endedAt")),
      closes.map((close) => ({ ...close, isSmall: isSmallMeeting(event) })),
    ),
  }
}

export const presenceFacts = { reads, of: facts }
