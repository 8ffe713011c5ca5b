import { setRanks } from "@/lib/core/people/store/ranks"
import type { MeetingLeave } from "@/lib/core/presence/store/meeting-leave"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { changeInput, shouldKeepSeats } from "../queries/change"
import { attendingOf } from "../rules/attending"
import type { SolvedPlan, WorkedProposal } from "../rules/change/propose"
import { proposeChange } from "../rules/change/propose"
import { outOf, regroupedOf } from "../rules/change/sort-out"
import { decideMoves } from "../rules/moves"
import { awayAfter, sharedChange } from "../rules/shared-hall"
import type { SeatMove } from "../schema"
import type { ApplyChangeInput, CardMove } from "../schema/change"
import type { SeatingRefusal } from "../schema/refusals"
import { type AbsenceRefusal, recordAbsences } from "./absences"
import { keepWhole } from "./keep"
import type { OpenPlan } from "./open"
import { openPlan } from "./open"
import { auditMoves, planData } from "./write"
import { writeSeats } from "./write-seats"

export type ChangeDone = { moved: number; made: number; removed: number; revision: number }

/**
 * Applies a late change with the chosen method. Computes it again under the plan's lock. If the plan has changed and
 * other cards would move than shown, refuses plan_changed_meanwhile with the number of different cards, and the user
 * has to look at the new proposals. Broken seats stay closed for this meeting; new ranks are stored with the people.
 * People who stop coming get approved leave from the meeting, which is undone with the seats.
 * Other refusals: no_such_event, not_allowed (also for ranks without the right to edit people), no_such_plan,
 * hall_shared, those of single moves, and those of entering leave.
 */
export const applyChange = (
  actor: Actor,
  input: ApplyChangeInput,
): Promise<Outcome<ChangeDone, SeatingRefusal | AbsenceRefusal>> =>
  inTransaction<Outcome<ChangeDone, SeatingRefusal | AbsenceRefusal>>(async (tx) => {
    const solved = await solveAsShown(tx, actor, input)
    if (!solved.ok) return solved
    const { opened, chosen } = solved.value
    const leaves = await recordAbsences(tx, actor, opened, input)
    return leaves.ok ? writeChange(tx, actor, opened, input, chosen, leaves.value) : leaves
  })

type ChangeFields = ApplyChangeInput & { isSettled?: boolean | undefined }

/** The seats and ranks of applyChange, in the transaction of a larger change that enters the absences itself. */
export async function changeSeats(
  tx: Tx,
  actor: Actor,
  fields: ChangeFields,
): Promise<Outcome<ChangeDone, SeatingRefusal>> {
  const solved = await solveAsShown(tx, actor, fields)
  return solved.ok ? writeChange(tx, actor, solved.value.opened, fields, solved.value.chosen) : solved
}

/** Opens the plan, checks that the change still moves the cards that were shown, and stores its ranks. */
async function solveAsShown(
  tx: Tx,
  actor: Actor,
  fields: ChangeFields,
): Promise<Outcome<{ opened: OpenPlan; chosen: WorkedProposal }, SeatingRefusal>> {
  const opened = await openPlan(tx, actor, fields)
  if (!opened.ok) return opened
  const { situation, hall, plan, event } = opened.value
  const input = changeInput({ ...situation, hall, plan }, event.settings)
  const isSettled = fields.isSettled ?? (await shouldKeepSeats(event.id, input, fields.change, tx))
  const { proposals, ranks } = proposeChange({ ...input, isSettled }, fields.change, [fields.method])
  const [chosen] = proposals
  if (!chosen) return refuse({ code: "no_such_plan" })
  const shared = sharedChange(plan, hall.geometry, chosen.cards, outOf(fields.change))
  if (shared) return refuse(shared)
  const count = differing(fields.shown, chosen.cards)
  if (count > 0) return refuse({ code: "plan_changed_meanwhile", count })
  if (ranks.size > 0) {
    const stored = await setRanks(tx, actor, opened.value, ranks)
    if (!stored.ok) return stored
  }
  return accept({ opened: opened.value, chosen })
}

/**
 * changeSeats for a caller that has solved the change in this transaction, and has stored its ranks. Solves it again only when
 * the plan has followed another one since.
 */
export async function changeSeatsAsSolved(
  tx: Tx,
  actor: Actor,
  input: ApplyChangeInput,
  { revision, proposal, isSettled }: SolvedPlan,
): Promise<Outcome<ChangeDone, SeatingRefusal>> {
  if ((await tx.seatingPlan.count({ where: { id: input.planId, revision } })) === 0)
    return changeSeats(tx, actor, { ...input, isSettled })
  const opened = await openPlan(tx, actor, input, movesOf(proposal))
  return opened.ok ? writeChange(tx, actor, opened.value, input, proposal) : opened
}

const movesOf = ({ cards }: WorkedProposal): SeatMove[] =>
  cards.map((card) => ({ ...card, reason: card.to ? { code: "late_change" } : null }))

async function writeChange(
  tx: Tx,
  actor: Actor,
  opened: OpenPlan,
  input: ApplyChangeInput,
  chosen: WorkedProposal,
  leaves: readonly MeetingLeave[] = [],
): Promise<Outcome<ChangeDone, SeatingRefusal>> {
  const { situation, hall, plan } = opened
  const moves = movesOf(chosen)
  const attendIds = attendingOf(situation.attendIds)
  const decision = decideMoves(
    {
      seats: plan.seats.map((seat) =>
        released(seat, input, situation.meeting.id) ? { ...seat, locked: false } : seat,
      ),
      seatOf: new Map(hall.geometry.seats.map((seat) => [seat.id, seat])),
      nameOf: new Map(situation.participants.map((person) => [person.id, person.name])),
      attendIds,
    },
    moves,
  )
  if (!decision.ok) return decision
  const { leave, sit } = decision.value
  await tx.seatAssignment.deleteMany({ where: { planId: plan.id, participationId: { in: leave } } })
  await writeSeats(tx, plan.id, sit)
  const known = new Set(hall.geometry.seats.map((seat) => seat.id))
  const closed = [...new Set([...plan.closed, ...input.change.broken.filter((id) => known.has(id))])]
  const data = planData({ ...plan, closed, away: awayAfter(plan, hall.geometry, moves) }, plan.settings, chosen)
  await tx.seatingPlan.update({ where: { id: plan.id }, data })
  const { moved, made, removed } = chosen.counts
  await auditMoves(tx, actor, opened, "seating.change", moves, {
    method: input.method,
    cards: { moved, made, removed },
    closed: input.change.broken.length,
  })
  await keepWhole(tx, actor, opened, "seating.change", moves, data, leaves)
  return accept({ moved, made, removed, revision: plan.revision + 1 })
}

/** A lock ends when its person does not come, changes delegation or takes the chair, or when its seat is broken. */
const released = (
  seat: { participationId: string; seatId: string },
  { change }: ApplyChangeInput,
  meetingId: string,
): boolean =>
  change.broken.includes(seat.seatId) ||
  outOf(change).has(seat.participationId) ||
  regroupedOf(change).includes(seat.participationId) ||
  change.chairs?.[meetingId] === seat.participationId

/** The number of cards that are in only one of the lists or have another target. */
function differing(shown: readonly CardMove[], now: readonly CardMove[]): number {
  const key = (card: CardMove): string => `${card.participationId} ${card.from} ${card.to}`
  const cards = new Map<string, number>()
  for (const card of shown) cards.set(key(card), 1)
  const others = now.filter((card) => !cards.delete(key(card)))
  return new Set([
    ...others.map((card) => card.participationId),
    ...[...cards.keys()].map((cardKey) => cardKey.split(" ")[0]),
  ]).size
}
