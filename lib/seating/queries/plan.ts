import { mayEditArea, mayRunEvent, maySeePersonalData } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { assemblyOf } from "@/lib/core/events/rules/assembly"
import type { EventHead } from "@/lib/core/events/schema"
import { SEATED_ROLES } from "@/lib/core/meetings/rules/needs-seat"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { severitiesOf } from "@/lib/core/office/queries/settings"
import { groupsOf } from "@/lib/core/people/queries/participants"
import { presenceOf } from "@/lib/core/presence/queries/presence"
import { comingTo } from "@/lib/core/presence/rules/meeting-lists"
import { plainHall } from "@/lib/core/venues/queries/halls"
import type { Actor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { chosenFindings } from "../checks"
import { attendingOf } from "../rules/attending"
import { checkSeating } from "../rules/check"
import { requirementsDto } from "../rules/constraints/requirements"
import { explainInfeasible } from "../rules/feasible/explain"
import { movesBetween } from "../rules/moves"
import { layoutInOtherRoom, planInOtherHall } from "../rules/other-hall"
import { seatHall } from "../rules/seat-hall"
import { arrangedSeats } from "../rules/shared-hall"
import { awayIdsOf, engineInput, type SeatingSituation, type StoredPlan, withoutDiets } from "../rules/situation"
import type { SeatingNote, SeatingPlanDto, SeatingSettings, SeatMove, Unseated } from "../schema"
import type { ConstraintVerdict } from "../schema/constraint"
import type { Infeasible } from "../schema/infeasible"
import { namedIn } from "./constraints"
import { historyOf } from "./history"
import { groupsDto, peopleDto } from "./people"
import { planCursor } from "./revision"
import { seatingSituations } from "./situation"

export type SeatingPage = {
  event: EventHead
  meeting: MeetingPlan
  attending: number
  /** People on leave who still have a seat; only for those who may edit the plan. */
  onLeave: string[]
  mayEdit: boolean
  mayRun: boolean
  /** Null: the meeting's room has no hall. */
  hallName: string | null
  plan: SeatingPlanDto | null
  /** Plans of other meetings in the same hall, as sources for copying. */
  others: { planId: string; title: string }[]
}

/** The seating of one meeting. Null when the event or meeting does not exist or the actor may not see it. */
export async function seatingPlanFor(actor: Actor, eventId: string, meetingId: string): Promise<SeatingPage | null> {
  const access = await eventFor(actor, eventId)
  if (!access) return null
  const cursor = await planCursor(eventId, meetingId)
  const [situation] = await seatingSituations(eventId, meetingId)
  if (!situation) return null
  const mayEdit = mayEditArea(actor, access.membership, "seating") && !situation.meeting.closed
  const away = new Set(awayIdsOf(situation))
  const attending = situation.meeting.closed
    ? comingTo(situation.meeting, situation.participants, await presenceOf(eventId), SEATED_ROLES)
    : situation.attendIds
  const seated = situation.plan?.seats.map((seat) => seat.participationId) ?? []
  return {
    event: access.event,
    meeting: situation.meeting,
    attending: attending.length,
    onLeave: mayEdit ? seated.filter((id) => away.has(id)) : [],
    mayEdit,
    mayRun: mayRunEvent(actor, access.membership),
    hallName: situation.hall?.name ?? null,
    plan: await planDto(situation, access.event, cursor, mayEdit),
    others: situation.plan ? await otherPlans(eventId, situation.plan) : [],
  }
}

async function otherPlans(eventId: string, { id, hallId }: StoredPlan): Promise<{ planId: string; title: string }[]> {
  const rows = await db().seatingPlan.findMany({
    where: { eventId, hallId, NOT: { id } },
    select: { id: true, meeting: { select: { title: true } } },
    orderBy: { meeting: { startsAt: "asc" } },
  })
  return rows.map((row) => ({ planId: row.id, title: row.meeting.title }))
}

/** What would happen to a plan in the hall of the meeting's new room. */
async function newHallOf(situation: SeatingSituation): Promise<SeatingPlanDto["newHall"]> {
  const { plan, hall, roomHallId } = situation
  const target = plan && hall && roomHallId !== null && roomHallId !== plan.hallId ? await plainHall(roomHallId) : null
  if (!target || !plan || !hall) return null
  const { geometry } = layoutInOtherRoom(plan.layout, target.description)
  const moved = planInOtherHall(plan.seats, plan.holds, hall.geometry, geometry)
  return { name: target.description.name, kept: moved.seats.length, lost: moved.lost.length }
}

async function planDto(
  situation: SeatingSituation,
  event: EventHead,
  cursor: string,
  mayEdit: boolean,
): Promise<SeatingPlanDto | null> {
  const { plan, hall, participants, attendIds, roomHallId } = situation
  if (!plan || !hall) return null
  const history = await historyOf(event)
  const input = engineInput(situation, hall.geometry, event.settings, plan.settings)
  const seated = new Set(plan.seats.map((seat) => seat.participationId))
  const attending = attendingOf(attendIds)
  const named = new Set(plan.constraints.flatMap(namedIn))
  const shown = participants.filter(({ id }) => attending.has(id) || seated.has(id) || named.has(id))
  const { id, revision, hallId, closed, away, seats, holds, reserves, settings } = plan
  return {
    id,
    revision,
    hallId,
    closed,
    away,
    seats,
    holds,
    reserves,
    settings,
    cursor,
    hallName: hall.name,
    hallFrom: plan.hallFrom && { planId: plan.hallFrom.planId, title: plan.hallFrom.title },
    hallIsMeetings: roomHallId === plan.hallId,
    newHall: await newHallOf(situation),
    description: hall.description,
    geometry: hall.geometry,
    unseatedIds: attendIds.filter((id) => !seated.has(id)),
    people: peopleDto(shown, attending, assemblyOf(event)),
    groups: groupsDto(await groupsOf(event.id)),
    findings: chosenFindings(checkSeating({ ...input, seats, holds, reserves, history }), await severitiesOf(event)),
    requirements: mayEdit ? requirementsDto(input, plan.constraints, shown) : null,
  }
}

/** The result of arranging with these settings, before it is saved. */
export type ArrangePreview = {
  settings: SeatingSettings
  moves: SeatMove[]
  kept: number
  unseated: { name: string; reason: Unseated["reason"]["code"] }[]
  notes: SeatingNote[]
  /** The result of every requirement. */
  verdicts: ConstraintVerdict[]
  /** If a hard requirement is violated: the requirements that contradict each other, if this can be proven. */
  infeasible: Infeasible | null
}

/** Null when the plan does not exist or the actor may not see it. */
export async function arrangePreview(
  actor: Actor,
  eventId: string,
  meetingId: string,
  settings: SeatingSettings,
): Promise<ArrangePreview | null> {
  const access = await eventFor(actor, eventId)
  const [situation] = access ? await seatingSituations(eventId, meetingId) : []
  if (!access || !situation?.hall || !situation.plan) return null
  const { plan, hall, participants } = situation
  const known = maySeePersonalData(actor, access.membership) ? situation : withoutDiets(situation)
  const input = engineInput(known, hall.geometry, access.event.settings, settings)
  const result = seatHall(input)
  const after = arrangedSeats(plan, input, result).all
  const moves = movesBetween(plan.seats, after)
  const nameOf = new Map(participants.map((person) => [person.id, person.name]))
  return {
    settings,
    moves,
    kept: after.length - moves.filter((move) => move.to !== null).length,
    unseated: result.unseated.map((unseated) => ({
      name: nameOf.get(unseated.participationId) ?? "",
      reason: unseated.reason.code,
    })),
    notes: result.notes,
    verdicts: result.verdicts,
    infeasible: result.verdicts.some((verdict) => verdict.hard && !verdict.holds) ? explainInfeasible(input) : null,
  }
}
