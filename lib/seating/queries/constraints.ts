import { mayEditArea } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { assemblyOf } from "@/lib/core/events/rules/assembly"
import type { EventHead } from "@/lib/core/events/schema"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { groupsOf } from "@/lib/core/people/queries/participants"
import type { Actor } from "@/lib/kernel/actor"
import { attendingOf } from "../rules/attending"
import { defaultConstraints } from "../rules/constraints/defaults"
import { judgeConstraints } from "../rules/constraints/judge"
import { explainInfeasible } from "../rules/feasible/explain"
import { engineInput } from "../rules/situation"
import type { Constraint } from "../schema/constraint"
import type { ConstraintsDto } from "../schema/constraints-page"
import { constraintsDigest } from "./constraints-digest"
import { groupsDto, peopleDto } from "./people"
import { seatingSituations } from "./situation"

export type ConstraintsPage = {
  event: EventHead
  meeting: MeetingPlan
  mayEdit: boolean
  plan: ConstraintsDto | null
}

/** Null when the event or meeting does not exist or the actor may not see it. */
export async function constraintsFor(
  actor: Actor,
  eventId: string,
  meetingId: string,
): Promise<ConstraintsPage | null> {
  const access = await eventFor(actor, eventId)
  const [situation] = access ? await seatingSituations(eventId, meetingId) : []
  if (!access || !situation) return null
  const { meeting, plan, hall, participants, attendIds } = situation
  const page = {
    event: access.event,
    meeting,
    mayEdit: mayEditArea(actor, access.membership, "seating") && !meeting.closed,
  }
  if (!plan || !hall) return { ...page, plan: null }
  const input = engineInput(situation, hall.geometry, access.event.settings, plan.settings)
  const attending = attendingOf(attendIds)
  const named = new Set(plan.constraints.flatMap(namedIn))
  const shown = participants.filter((person) => attending.has(person.id) || named.has(person.id))
  return {
    ...page,
    plan: {
      planId: plan.id,
      constraints: plan.constraints,
      digest: constraintsDigest(plan.constraints),
      verdicts: judgeConstraints(
        { ...input, seats: plan.seats, holds: plan.holds, reserves: plan.reserves },
        plan.constraints,
      ),
      infeasible: explainInfeasible(input),
      people: peopleDto(shown, attending, assemblyOf(access.event)),
      groups: groupsDto(await groupsOf(eventId)),
      description: hall.description,
      closed: plan.closed,
      seats: hall.geometry.seats,
      tables: hall.geometry.tables.map(({ id, label }) => ({ id, label })),
      taken: plan.seats.map(({ seatId, participationId }) => ({ seatId, participationId })),
      seated: plan.seats.length,
      usual: defaultConstraints(input).filter(({ id }) => plan.constraints.every((constraint) => constraint.id !== id)),
    },
  }
}

export function namedIn(constraint: Constraint): readonly string[] {
  if (constraint.kind === "tellers") return [...constraint.people, ...constraint.candidates]
  return "people" in constraint ? constraint.people : "who" in constraint ? constraint.who.people : []
}
