import type { Reads, RowsRead } from "@/lib/core/contracts/facts"
import { isSmallMeeting } from "@/lib/core/events/schema"
import type { EventPart } from "@/lib/core/findings/rules/details"
import type { ClosedFacts } from "@/lib/core/meeting-state/facts"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import type { peopleTables } from "@/lib/core/people/tables"
import { dated, millisecondsOf, sortedBy } from "@/lib/kernel/tables/rows"
import type { Rows } from "@/lib/kernel/tables/table"
import type { Presence } from "./rules/at-meeting"
import { presenceOfRows } from "./rules/stored"
import type { presenceTables } from "./tables"

type Source = Rows<typeof presenceTables & typeof peopleTables> & {
  MandateChange: { participationId: string; cause: string; at: string }[]
}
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
    "beginsAt",
    "returnedAt",
    "endedAt",
  ],
  Participation: ["id", "listedFrom", "listedUntil"],
  MandateChange: ["participationId", "cause", "at"],
} as const satisfies Reads<Source>
type Read = RowsRead<Source, typeof reads>

export type StandingAnswer = Read["Presence"][number]
export type PresenceFacts = {
  /** All answers that have not ended. */
  readonly answers: readonly StandingAnswer[]
  /** Everything that keeps somebody away. */
  readonly presence: Presence
}

type Earlier = EventPart & ClosedFacts & { readonly meetings: readonly MeetingPlan[] }

function presenceInFile(rows: Read, { event, closes, meetings }: Earlier): Presence {
  const aboutComing = rows.Presence.filter(({ noticeId }) => noticeId === null)
  const absences = aboutComing.filter(
    ({ answer, endedAt, decision }) => answer !== "ATTEND" && (endedAt === null || decision === "APPROVED"),
  )
  const asking = new Set(absences.map((row) => row.participationId))
  const asked = aboutComing.filter(({ participationId }) => asking.has(participationId))
  const earliestFirst = sortedBy(asked, ({ saidAt, id }) => [millisecondsOf(saidAt), id])
  return presenceOfRows(
    earliestFirst.map((row) => dated(row, "from", "to", "saidAt", "decidedAt", "beginsAt", "returnedAt", "endedAt")),
    {
      meetings,
      closes: closes.map((close) => ({ ...close, isSmall: isSmallMeeting(event) })),
      places: rows.Participation.map((row) => dated(row, "listedFrom", "listedUntil")),
      mandates: rows.MandateChange.map((row) => dated(row, "at")),
    },
  )
}

/** `known`: with the directory and the absences from the office, which no file holds. */
const facts = (rows: Read, earlier: Earlier, known?: Presence): PresenceFacts => ({
  answers: rows.Presence.filter(({ endedAt }) => endedAt === null),
  presence: known ?? presenceInFile(rows, earlier),
})

export const presenceFacts = { reads, of: facts }
