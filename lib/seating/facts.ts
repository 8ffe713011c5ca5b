import type { Reads, RowsRead } from "@/lib/core/contracts/facts"
import type { EventPart, NowPart } from "@/lib/core/findings/rules/details"
import type { PlanPart } from "@/lib/core/meetings/checks"
import { needsFrom } from "@/lib/core/people/rules/needs"
import type { peopleTables } from "@/lib/core/people/tables"
import type { PresenceFacts } from "@/lib/core/presence/facts"
import type { venueTables } from "@/lib/core/venues/tables"
import { groupedBy } from "@/lib/kernel/grouped"
import { byId, dated, rowAt, sortedBy } from "@/lib/kernel/tables/rows"
import type { Rows } from "@/lib/kernel/tables/table"
import type { SeatedMeeting, StageFacts } from "./checks"
import { situationsOf } from "./rules/situation"
import { stagesOf } from "./rules/stages"
import { alarmsOf, seatedMeetings, statesOf } from "./rules/states"
import type { seatingTables } from "./tables"

type Source = Rows<typeof seatingTables & typeof venueTables & typeof peopleTables>
const reads = {
  SeatingPlan: "all",
  SeatAssignment: ["planId", "seatId", "participationId", "locked"],
  SeatingRelease: ["planId", "number", "approvedAt", "snapshot"],
  SeatHistory: ["personId", "term", "session", "row", "rows", "groupName", "fromCentre"],
  RostrumConfirmation: "all",
  Hall: "all",
  Participation: ["id", "diet"],
} as const satisfies Reads<Source>
type Read = RowsRead<Source, typeof reads>

/** A release holds a whole plan, so the older ones stay in the database. */
const NEWEST_RELEASES = `id IN (
  SELECT DISTINCT ON ("planId") id FROM "SeatingRelease"
  WHERE status = 'APPROVED' AND "planId" IN (SELECT id FROM "SeatingPlan" WHERE "eventId" = $1) ORDER BY "planId", number DESC)`

export type SeatingFacts = {
  readonly seating: readonly SeatedMeeting[]
  readonly stages: readonly StageFacts[]
  /** The newest approved release of each plan. */
  readonly releases: readonly { meetingId: string; number: number; approvedAt: Date | null; snapshot: unknown }[]
}

function facts(
  rows: Read,
  { event: { settings }, plan, presence, now }: EventPart & NowPart & PlanPart & PresenceFacts,
): SeatingFacts {
  const { participants } = plan
  const meetings = byId(plan.meetings)
  const halls = byId(rows.Hall)
  const storedPlans = byId(rows.SeatingPlan)
  const meetingOf = (planId: string) => rowAt(meetings, rowAt(storedPlans, planId).meetingId)
  const plans = rows.SeatingPlan.map((row) => ({
    ...row,
    hall: rowAt(halls, row.hallId),
    hallFrom: row.hallFromId ? { id: row.hallFromId, meeting: meetingOf(row.hallFromId) } : null,
  }))
  const taken = new Map(
    Array.from(
      groupedBy(rows.SeatAssignment, ({ planId }) => planId),
      ([planId, seats]) => [
        planId,
        seats
          .map(({ seatId, participationId, locked }) => ({ seatId, participationId, locked, reason: null }))
          .sort((a, b) => (a.seatId < b.seatId ? -1 : 1)),
      ],
    ),
  )
  const situations = situationsOf(
    plan.meetings.filter(({ cancelled }) => !cancelled),
    { participants, presence, plans, halls: rows.Hall, taken },
  )
  const listed = new Set(participants.map(({ personId }) => personId))
  const history = rows.SeatHistory.filter(
    ({ term, session, personId }) =>
      term !== "" && term === settings.term && session < settings.sessionOfTerm && listed.has(personId),
  )
  const states = statesOf(
    situations,
    settings,
    sortedBy(history, ({ session, personId }) => [session, personId]),
  )
  const newest = new Map(sortedBy(rows.SeatingRelease, ({ number }) => [number]).map((row) => [row.planId, row]))
  const releases = [...newest.values()].map((row) => ({
    ...dated(row, "approvedAt"),
    meetingId: meetingOf(row.planId).id,
  }))
  const halal = new Set(
    rows.Participation.filter(({ diet }) => diet !== "" && needsFrom(diet).diet === "halal").map(({ id }) => id),
  )
  return {
    seating: seatedMeetings(states, alarmsOf(situations, releases, now)),
    stages: stagesOf(
      situations,
      rows.RostrumConfirmation.map((row) => dated(row, "at")),
      halal,
    ),
    releases,
  }
}

export const seatingFacts = { reads, where: { SeatingRelease: NEWEST_RELEASES }, of: facts }
