import { writeAudit } from "@/lib/core/audit/store"
import { isOfCongress } from "@/lib/core/events/rules/assembly"
import type { EventHead } from "@/lib/core/events/schema"
import { openDraft } from "@/lib/core/events/store/draft"
import { resolveScope } from "@/lib/core/meetings/rules/resolve"
import { kindRules } from "@/lib/core/meetings/schema/kinds"
import { unnoted } from "@/lib/core/undo-steps/store/keep-step"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import type { HallGeometry } from "@/lib/core/venues/schema"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { seatingSituations } from "../queries/situation"
import { defaultConstraints } from "../rules/constraints/defaults"
import type { SeatingSituation } from "../rules/situation"
import { rostrumSeatsOf } from "../rules/stage-people"
import { seatsByGivenRank } from "../rules/top-table"
import { type CreatePlanInput, type SeatingSettings, seatingSettings } from "../schema"
import type { Constraint } from "../schema/constraint"
import type { SeatingRefusal } from "../schema/refusals"
import { arrange } from "./arrange"
import { mealLayout, prepareHall } from "./prepare-hall"

type NewPlan = { planId: string; settings: SeatingSettings }

/**
 * Creates an empty plan for a meeting in the hall of its room. Refusals: no_such_event, not_allowed, no_such_meeting,
 * meeting_closed, meeting_without_hall, plan_exists.
 */
export const createPlan = (actor: Actor, input: CreatePlanInput): Promise<Outcome<NewPlan, SeatingRefusal>> =>
  inTransaction((tx) => writePlan(tx, actor, input))

/** createPlan as part of a larger change, in the caller's transaction. */
export async function writePlan(
  tx: Tx,
  actor: Actor,
  input: CreatePlanInput,
): Promise<Outcome<NewPlan, SeatingRefusal>> {
  const opened = await openDraft(tx, actor, input.eventId, "seating")
  if (!opened.ok) return opened
  const [found] = await seatingSituations(input.eventId, input.meetingId, tx)
  if (!found) return refuse({ code: "no_such_meeting" })
  const { title } = found.meeting
  if (found.meeting.closed) return refuse({ code: "meeting_closed", title })
  if (found.plan) return refuse({ code: "plan_exists", title })
  const byGivenRank = seatsByGivenRank(opened.value.event.settings)
  if (byGivenRank) await prepareHall(tx, actor, opened.value, found)
  const [situation = found] = byGivenRank ? await seatingSituations(input.eventId, input.meetingId, tx) : []
  if (!situation.roomHallId) return refuse({ code: "meeting_without_hall", title })
  const layout = byGivenRank ? await mealLayout(tx, found, situation) : null
  const geometry = layout ? hallGeometry(layout) : situation.hall?.geometry
  const settings = usualSettings(opened.value.event, situation)
  // Whoever makes a chart wants assigned seats, also after the chart is taken back.
  if (found.meeting.freeSeating)
    await unnoted(tx, () => tx.meeting.update({ where: { id: input.meetingId }, data: { freeSeating: false } }))
  const plan = await tx.seatingPlan.create({
    data: {
      eventId: input.eventId,
      meetingId: input.meetingId,
      hallId: situation.roomHallId,
      settings,
      constraints: geometry ? usualConstraints(opened.value.event, situation, geometry) : [],
      ...(layout && { layout }),
    },
  })
  await writeAudit(tx, actor, {
    eventId: input.eventId,
    action: "seating.create",
    subject: { kind: "seatingPlan", id: plan.id, title },
    after: { hall: situation.hall?.name ?? "" },
  })
  return accept({ planId: plan.id, settings })
}

/**
 * Only a congress has a presidium, and not yet at its 预备会议. The rostrum of any other meeting is for its leaders. A rostrum of one row
 * cannot be kept for the executive chairs, because the rest of the presidium has no row behind them. The delegations of a congress with a term rotate.
 */
function usualSettings(event: EventHead, { participants, meeting, hall }: SeatingSituation): SeatingSettings {
  const { order, rostrum } = kindRules(meeting.kind)
  const hasPresidium = isOfCongress(event) || participants.some(({ presidiumDuty }) => presidiumDuty !== "")
  const turning = hasPresidium && event.settings.term !== "" ? { delegationOrder: "rotated" } : {}
  if (!hasPresidium || order === "opens") return seatingSettings.parse({ ...turning, rostrum: "leaders" })
  const stage = hall ? rostrumSeatsOf(hall.geometry) : []
  const presidium = participants.filter(({ presidiumDuty }) => presidiumDuty !== "")
  const fitsOneRow =
    stage.every(({ rowIndex }) => rowIndex === 0) && presidium.length > 0 && presidium.length <= stage.length
  return seatingSettings.parse(rostrum === "executive" && fitsOneRow ? { ...turning, rostrum: "presidium" } : turning)
}

/** 常用要求: the initial requirements of a new plan. The office may change them. */
function usualConstraints(
  event: EventHead,
  { participants, meeting }: SeatingSituation,
  geometry: HallGeometry,
): Constraint[] {
  const speakerIds = [...resolveScope(meeting.scopes, participants, ["SPEAK"])]
  return defaultConstraints({ geometry, speakerIds, customs: event.settings })
}

/** Creates a plan and arranges it with the usual settings in one step. */
export async function createAndArrangePlan(
  actor: Actor,
  eventId: string,
  meetingId: string,
): Promise<Outcome<{ planId: string; seated: number; unseated: number }, SeatingRefusal>> {
  const made = await createPlan(actor, { eventId, meetingId })
  if (!made.ok) return made
  const { planId, settings } = made.value
  const arranged = await arrange(actor, { eventId, planId, settings })
  return arranged.ok ? accept({ planId, ...arranged.value }) : arranged
}
