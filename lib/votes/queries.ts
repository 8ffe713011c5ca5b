import { z } from "zod"
import { headCountsOf, rollFor } from "@/lib/attendance/queries/book"
import { readLog } from "@/lib/attendance/queries/log"
import { seatsAtMeeting } from "@/lib/attendance/rules/roll"
import { headFigures, rollLines } from "@/lib/attendance/rules/tally"
import type { MeetingInEvent } from "@/lib/attendance/schema/asks"
import { headCountFormat } from "@/lib/attendance/schema/head-count"
import { publishedPlan } from "@/lib/itineraries/queries/versions"
import type { Actor } from "@/lib/kernel/actor"
import { pick } from "@/lib/kernel/pick"
import { db, type Tx } from "@/lib/platform/db"
import { mayTypeSheets } from "./policy"
import { voterBlocks } from "./rules/boxes"
import { boxCount } from "./schema/count"
import { BALLOT_COLOURS, ELECTION_STATES, electionSetup, type KeptElection } from "./schema/election"
import { voteFigures } from "./schema/vote"

/** The elections of a meeting, oldest first. Callers check permissions. */
export async function electionsOf({ eventId, meetingId }: MeetingInEvent, tx: Tx = db()): Promise<KeptElection[]> {
  const rows = await tx.election.findMany({
    where: { eventId, meetingId },
    include: { headCount: { select: { figures: true } }, sheets: { orderBy: { typistId: "asc" } } },
    orderBy: { id: "asc" },
  })
  return rows.map((row) => ({
    ...pick(row, ["id", "title", "followsId", "annulledFor"]),
    colour: z.enum(BALLOT_COLOURS).parse(row.colour),
    state: z.enum(ELECTION_STATES).parse(row.state),
    setup: electionSetup.parse(row.setup),
    figures: row.headCount && headCountFormat.open(row.headCount.figures),
    sheets: row.sheets.map(({ typistId, typistName, figures }) => ({
      typistId,
      typistName,
      figures: boxCount.parse(figures),
    })),
  }))
}

/**
 * The votes and elections of a meeting, with what their forms offer. Null unless the actor may type count sheets: figures are
 * not for others before they are announced.
 */
export async function votingFor(actor: Actor, ask: MeetingInEvent, now: Date) {
  const found = await rollFor(actor, ask, now)
  if (!found || !mayTypeSheets(actor, found.membership)) return null
  const { eventId, meetingId } = ask
  const [rows, counts, elections, plan, { entries }] = await Promise.all([
    db().vote.findMany({ where: { headCount: { eventId, meetingId } }, orderBy: { id: "asc" } }),
    headCountsOf(ask),
    electionsOf(ask),
    publishedPlan(db(), eventId, found.roll.version),
    readLog(meetingId),
  ])
  const seats = plan && seatsAtMeeting(plan, meetingId)?.seats
  return {
    ...found,
    counts,
    elections,
    now: headFigures(found.roll, rollLines(found.roll, entries), "vote"),
    agenda: plan?.meetings.find(({ id }) => id === meetingId)?.agenda.map(({ title }) => title) ?? [],
    blocks: voterBlocks(found.roll.people.flatMap(({ id, member, away }) => (member && !away && seats?.get(id)) || [])),
    votes: rows.flatMap((row) =>
      counts
        .filter(({ id }) => id === row.headCountId)
        .map((counted) => ({
          ...pick(row, ["id", "at", "byName", "annulledFor"]),
          figures: voteFigures.parse(row),
          counted,
        })),
    ),
  }
}
export type Voting = NonNullable<Awaited<ReturnType<typeof votingFor>>>
