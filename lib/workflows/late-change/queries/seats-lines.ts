import type { EventHead } from "@/lib/core/events/schema"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import type { Participant } from "@/lib/core/people/schema"
import type { Presence } from "@/lib/core/presence/rules/at-meeting"
import type { Tx } from "@/lib/platform/db"
import type { SeatedMeeting } from "@/lib/seating/checks"
import { changeInput } from "@/lib/seating/queries/change"
import { loadSettledMeetings } from "@/lib/seating/queries/settled"
import { situationsIn } from "@/lib/seating/queries/situation"
import type { SolvedPlan } from "@/lib/seating/rules/change/propose"
import { proposeChange, type WorkedProposal } from "@/lib/seating/rules/change/propose"
import { outOf, regroupedOf } from "@/lib/seating/rules/change/sort-out"
import { sharedChange } from "@/lib/seating/rules/shared-hall"
import type { SeatingSituation } from "@/lib/seating/rules/situation"
import { CHANGE_METHODS, type ChangeMethod } from "@/lib/seating/schema/change"
import { fewestMoves, findingsOf } from "../rules/fewest"
import { cardLines, nameIn, rowStrip } from "../rules/seat-lines"
import { changeAt, type LateSeatChange, touchedOf } from "../rules/touched"
import type { ChangeInput } from "../schema"
import type { SeatsLine } from "../schema/lines"
import type { SeatProblems } from "./problems"

/** The meetings concerned, with people and presence as they would be. */
type Ground = {
  readonly meetings: readonly MeetingPlan[]
  readonly participants: readonly Participant[]
  readonly presence: Presence
}
type Seats = ChangeInput["seats"]

/** All but 重排, which never moves the fewest. */
const GENTLE = CHANGE_METHODS.filter((method) => method !== "reseat")

/**
 * How the seats of each meeting change. `chosen`: the solution by meeting id; without one it is the recommended one, or once the seats
 * are settled, the one that moves the fewest. `compared`: where all are worked out.
 */
export async function seatsLines(
  event: EventHead,
  { meetings, participants, presence }: Ground,
  lateChange: LateSeatChange,
  { chosen: wanted, compared }: { chosen: Seats; compared: string | null },
  tx: Tx,
): Promise<{ seats: SeatsLine[]; solved: Map<string, SolvedPlan>; problems: SeatProblems }> {
  const situations = await situationsIn({ eventId: event.id, meetings, participants, presence }, null, tx)
  const nameOf = nameIn(participants)
  const changed = new Set(
    situations.flatMap(({ meeting, plan }) => (plan && wanted[meeting.id] !== "none" ? plan.id : [])),
  )
  const concerned = new Set([...outOf(lateChange), ...regroupedOf(lateChange)])
  const solved = new Map<string, SolvedPlan>()
  const settled = await loadSettledMeetings(event.id, tx)
  const problems: Record<keyof SeatProblems, SeatedMeeting[]> = { worse: [], excused: [] }
  const seats = situations.flatMap((situation): SeatsLine | [] => {
    const { meeting, hall, plan, roomHallId } = situation
    if (!hall || !plan || (plan.seats.length === 0 && plan.hallId !== roomHallId)) return []
    const { hallFrom } = plan
    const change = changeAt(lateChange, meeting.id)
    const broken = new Set(change.broken)
    const theirs = hallFrom?.seats.some((seat) => concerned.has(seat.participationId) || broken.has(seat.seatId))
    if (hallFrom && changed.has(hallFrom.planId) && theirs) {
      const follows = hallFrom.title
      return { ...touchedOf(meeting), planId: plan.id, follows, method: "none" as const, ...NO_CARDS }
    }
    const known = { ...situation, hall, plan }
    const isSettled = settled.has(meeting.id)
    const asked = { input: { ...changeInput(known, event.settings), isSettled }, change }
    const own = wanted[meeting.id] ?? (isSettled ? null : "recommended")
    const tried = own === "none" ? [] : solutions(known, asked, own ? [own] : GENTLE)
    const chosen = own ? tried[0] : fewestMoves(asked, tried)
    const method = own ?? chosen?.method ?? "recommended"
    if (chosen) {
      solved.set(plan.id, { revision: plan.revision, proposal: chosen, isSettled })
      const { worse, excused } = findingsOf(asked, chosen)
      const about = { meetingId: meeting.id, title: meeting.title, from: meeting.from, alarm: null }
      problems.worse.push({ ...about, findings: worse })
      problems.excused.push({ ...about, findings: excused })
    }
    const cards = chosen?.cards ?? []
    // A seat that nobody has is still closed.
    if (cards.length === 0 && method !== "none" && broken.size === 0) return []
    const drawn = { seats: plan.seats, geometry: hall.geometry }
    const others = meeting.id === compared ? solutions(known, asked, CHANGE_METHODS) : []
    return {
      ...touchedOf(meeting),
      planId: plan.id,
      follows: null,
      method,
      cards: cardLines(cards, drawn, nameOf),
      strip: rowStrip(cards, drawn, nameOf),
      others: others.map((proposal) => ({ method: proposal.method, cards: proposal.cards.length })),
    }
  })
  return { seats, solved, problems }
}

const NO_CARDS = { cards: [], strip: null, others: [] }

type Seated = SeatingSituation & {
  hall: NonNullable<SeatingSituation["hall"]>
  plan: NonNullable<SeatingSituation["plan"]>
}

/**
 * The ways to change one plan. Where its hall follows another plan, only those that this one may make itself; the rest
 * follows from the other.
 */
function solutions(
  { plan, hall }: Seated,
  { input, change }: Parameters<typeof findingsOf>[0],
  methods: readonly ChangeMethod[],
): WorkedProposal[] {
  const { proposals } = proposeChange(input, change, methods)
  return proposals.filter((proposal) => sharedChange(plan, hall.geometry, proposal.cards, outOf(change)) === null)
}

/** The cards of somebody who keeps their seats but is called otherwise. */
export async function reprintLines(
  event: EventHead,
  context: Ground,
  participationId: string,
  tx: Tx,
): Promise<SeatsLine[]> {
  const nameOf = nameIn(context.participants)
  const situations = await situationsIn({ eventId: event.id, ...context }, null, tx)
  return situations.flatMap(({ meeting, hall, plan }) => {
    const seat = plan?.seats.find((candidate) => candidate.participationId === participationId)
    if (!hall || !plan || !seat) return []
    const card = { participationId, from: seat.seatId, to: seat.seatId }
    const cards = cardLines([card], { seats: plan.seats, geometry: hall.geometry }, nameOf)
    return { ...touchedOf(meeting), planId: plan.id, follows: null, method: "print", ...NO_CARDS, cards }
  })
}
