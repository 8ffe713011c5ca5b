import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { participantsOf } from "@/lib/core/people/queries/participants"
import { withPastDetails } from "@/lib/core/people/queries/past-details"
import { needsFrom } from "@/lib/core/people/rules/needs"
import type { Participant } from "@/lib/core/people/schema"
import { presenceOf } from "@/lib/core/presence/queries/presence"
import type { Presence } from "@/lib/core/presence/rules/at-meeting"
import type { Prisma } from "@/lib/generated/prisma/client"
import { db, type Tx } from "@/lib/platform/db"
import { type SeatingSituation, situationsOf } from "../rules/situation"
import { planState } from "../schema"
import type { Diet } from "../schema/table"
import { type ReasonsOf, type SeatSelection, storedSeats } from "./stored-seats"

const withHall = {
  hall: { select: { id: true, name: true, description: true } },
  hallFrom: { select: { id: true, meeting: { select: { title: true } } } },
} satisfies Prisma.SeatingPlanInclude

/**
 * The seating of all meetings with a hall or a plan, in the office's order. `meetingId`: only this meeting, with the
 * reasons for its seats. `people`: only these participants, and the seats of others may be missing. Callers check permissions.
 */
export async function seatingSituations(
  eventId: string,
  meetingId: string | null = null,
  tx: Tx = db(),
  people?: readonly string[],
): Promise<SeatingSituation[]> {
  const listed = { people: await participantsOf(eventId, tx, people) }
  const { people: participants } =
    meetingId === null || people ? listed : await withPastDetails(listed, eventId, meetingId, tx)
  const meetings = await meetingPlansOf(eventId, tx, meetingId)
  const reasonsOf = meetingId === null ? [] : (people ?? "everybody")
  return situationsIn({ eventId, meetings, participants, reasonsOf, seatsOf: people }, meetingId, tx)
}

type Known = {
  eventId: string
  meetings: readonly MeetingPlan[]
  participants: readonly Participant[]
  /** Undefined: as stored. */
  presence?: Presence
  /** Undefined: nobody's. */
  reasonsOf?: ReasonsOf
  /** Whose seats are needed. Undefined: everybody's. */
  seatsOf?: readonly string[] | undefined
}

/** The seats to read for moving these people. Kept seats are among them, because a hold ends when somebody sits there. A shared hall needs all. */
function selectSeats(
  plans: readonly { hallFromId: string | null; settings: unknown }[],
  people: readonly string[],
): SeatSelection | undefined {
  if (plans.some(({ hallFromId }) => hallFromId !== null)) return undefined
  const states = plans.map(({ settings }) => planState.parse(settings))
  return {
    people,
    seatIds: states.flatMap(({ holds, reserves }) => [...holds, ...reserves].map(({ seatId }) => seatId)),
  }
}

/** The same for callers that have read the event's meetings and people already. */
export async function situationsIn(
  { eventId, meetings, participants, presence: known, reasonsOf = [], seatsOf }: Known,
  meetingId: string | null,
  tx: Tx,
): Promise<SeatingSituation[]> {
  const chosen = meetings.filter((meeting) => (meetingId === null ? !meeting.cancelled : meeting.id === meetingId))
  const [rows, halls, presence] = await Promise.all([
    tx.seatingPlan.findMany({ where: { eventId, meetingId: { in: chosen.map(({ id }) => id) } }, include: withHall }),
    tx.hall.findMany({ where: { roomId: { in: chosen.flatMap((meeting) => meeting.roomId ?? []) } } }),
    known ?? presenceOf(eventId, tx),
  ])
  const taken = await storedSeats(
    tx,
    rows.flatMap(({ id, hallFromId }) => (hallFromId ? [id, hallFromId] : id)),
    reasonsOf,
    seatsOf && selectSeats(rows, seatsOf),
  )
  const situations = situationsOf(chosen, { participants, presence, plans: rows, halls, taken }, meetingId !== null)
  if (seatsOf || !situations.some(({ plan }) => plan?.tables.diets.length)) return situations
  const diets = await loadDiets(tx, eventId)
  return situations.map((situation) => ({ ...situation, diets }))
}

async function loadDiets(tx: Tx, eventId: string): Promise<Map<string, Diet>> {
  const rows = await tx.participation.findMany({
    where: { eventId, diet: { not: "" } },
    select: { id: true, diet: true },
  })
  const diets = new Map<string, Diet>()
  for (const row of rows) {
    const { diet } = needsFrom(row.diet)
    if (diet) diets.set(row.id, diet)
  }
  return diets
}
