import type { Reads, RowsRead } from "@/lib/core/contracts/facts"
import { isSmallMeeting } from "@/lib/core/events/schema"
import type { EventPart } from "@/lib/core/findings/rules/details"
import type { ClosedFacts } from "@/lib/core/meeting-state/facts"
import { listedAs } from "@/lib/core/meetings/rules/roster-index"
import type { MeetingPlan, ScopeItem } from "@/lib/core/meetings/schema"
import type { Participant } from "@/lib/core/people/schema"
import type { peopleTables } from "@/lib/core/people/tables"
import { byId, dated, millisecondsOf, sortedBy } from "@/lib/kernel/tables/rows"
import type { Rows } from "@/lib/kernel/tables/table"
import type { Presence } from "./rules/at-meeting"
import type { PlaceDays } from "./rules/other-days"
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
  Participation: ["id", "listedFrom", "listedUntil", "absentDays", "standsForId"],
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

type Earlier = EventPart &
  ClosedFacts & { readonly meetings: readonly MeetingPlan[]; readonly participants: readonly Participant[] }

function daysInFile({ Participation }: Read, { event: { zone }, meetings, participants }: Earlier): PlaceDays[] {
  const places = byId(Participation)
  return Participation.flatMap(({ id, standsForId }) => {
    const absentDays = places.get(standsForId ?? id)?.absentDays ?? []
    if (absentDays.length === 0) return []
    const optionIds = listedAs(participants, standsForId ?? id)?.optionIds ?? []
    const isOwn = ({ participationId, optionId = "" }: ScopeItem): boolean =>
      optionIds.includes(optionId) || (participationId !== null && [id, standsForId].includes(participationId))
    return {
      id,
      zone,
      absentDays,
      ownMeetingIds: meetings.flatMap((meeting) => (meeting.scopes.some(isOwn) ? meeting.id : [])).sort(),
    }
  })
}

function presenceInFile(rows: Read, earlier: Earlier): Presence {
  const { event, closes, meetings } = earlier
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
      days: daysInFile(rows, earlier),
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
