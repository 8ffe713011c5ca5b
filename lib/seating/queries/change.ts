import { mayEditArea } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { eventTraits } from "@/lib/core/events/rules/assembly"
import type { EventSettings } from "@/lib/core/events/schema"
import { mayDecidePresence } from "@/lib/core/presence/policy"
import type { Actor } from "@/lib/kernel/actor"
import { db, type Tx } from "@/lib/platform/db"
import { findAbsences, type SeatAbsence } from "../rules/change/absences"
import { canFloorStay } from "../rules/change/can-stay"
import { type Proposals, proposeChange } from "../rules/change/propose"
import { type ChangeInput, outOf } from "../rules/change/sort-out"
import { awayAfter, sharedChange } from "../rules/shared-hall"
import { engineInput, type SeatingSituation, type StoredPlan } from "../rules/situation"
import type { ChangeProposal, LateChangeView, SeatChange } from "../schema/change"
import { loadSettledMeetings } from "./settled"
import { seatingSituations } from "./situation"

/** The plan in the form the rules for late changes need. */
export function changeInput(
  situation: SeatingSituation & { hall: NonNullable<SeatingSituation["hall"]>; plan: StoredPlan },
  customs: EventSettings,
): ChangeInput {
  const { plan, hall } = situation
  const input = engineInput(situation, hall.geometry, customs, plan.settings)
  return { ...input, meetingId: situation.meeting.id, seats: plan.seats, holds: plan.holds, reserves: plan.reserves }
}

/** Whether the seat editor recommends moving nobody on the floor. Callers check permissions. */
export async function shouldKeepSeats(
  eventId: string,
  input: ChangeInput,
  change: SeatChange,
  tx?: Tx,
): Promise<boolean> {
  return (await loadSettledMeetings(eventId, tx)).has(input.meetingId ?? "") && canFloorStay(input, change)
}

/** Those for whom a change enters leave. Callers check permissions. */
export async function loadAbsences(
  eventId: string,
  input: ChangeInput,
  change: SeatChange,
  tx: Tx = db(),
): Promise<SeatAbsence[]> {
  const select = { kind: true, bodyId: true, settings: true } as const
  return findAbsences(input, change, await tx.event.findUniqueOrThrow({ where: { id: eventId }, select }))
}

/** The possible ways to handle a late change. Null when the plan does not exist or the actor may not edit it. */
export async function lateChangeFor(
  actor: Actor,
  eventId: string,
  meetingId: string,
  change: SeatChange,
): Promise<LateChangeView | null> {
  const access = await eventFor(actor, eventId)
  if (!access || !mayEditArea(actor, access.membership, "seating")) return null
  const [situation] = await seatingSituations(eventId, meetingId)
  if (!situation?.hall || !situation.plan) return null
  const { hall, plan } = situation
  const input = changeInput({ ...situation, hall, plan }, access.event.settings)
  const isSettled = await shouldKeepSeats(eventId, input, change)
  const { proposals, problems } = proposeChange({ ...input, isSettled }, change)
  const out = outOf(change)
  const possible = proposals.filter((proposal) => sharedChange(plan, hall.geometry, proposal.cards, out) === null)
  const known = new Set(plan.away)
  const empties = possible.some((proposal) =>
    awayAfter(plan, hall.geometry, proposal.cards).some((id) => !known.has(id)),
  )
  const title = plan.hallFrom?.title ?? null
  const absences = await loadAbsences(eventId, input, change)
  const leave = {
    count: absences.length,
    mayEnter: mayDecidePresence(actor, access.membership),
    needsReason: eventTraits(access.event).needsLeaveReason && absences.some(({ substitute }) => !substitute),
    needsApprover: access.event.settings.leaveNeedsSecondPerson,
  }
  return {
    change,
    proposals: shown(possible),
    problems,
    leave: absences.length > 0 ? leave : null,
    sharedWith: possible.length === 0 ? title : null,
    emptyHere: empties ? title : null,
  }
}

/** Leaves out the complete resulting plan of each proposal, because its cards describe it. */
const shown = (proposals: Proposals["proposals"]): ChangeProposal[] =>
  proposals.map(({ seats: _, holds: __, reserves: ___, findings: ____, ...proposal }) => proposal)
