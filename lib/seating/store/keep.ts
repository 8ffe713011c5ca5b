import type { MeetingLeave } from "@/lib/core/presence/store/meeting-leave"
import type { MadeStep, StepWords } from "@/lib/core/undo-steps/schema"
import { recordUndoStep } from "@/lib/core/undo-steps/store/record"
import { seatName, seatValues } from "@/lib/core/venues/rules/seat-name"
import type { HallDescription } from "@/lib/core/venues/schema"
import type { Actor } from "@/lib/kernel/actor"
import { isSame } from "@/lib/kernel/same"
import type { Tx } from "@/lib/platform/db"
import { keptStep, type SettingsChange } from "../rules/kept-step"
import type { PlanStep } from "../rules/steps"
import type { SeatMove } from "../schema"
import type { OpenPlan } from "./open"
import { planData } from "./write"

/** With more moves than this, the plan as a whole has changed. */
const WHOLE = 200

/** What the plan was changed by as a whole. Other changes are named by their moves. */
const WHOLE_CODES: Readonly<Record<string, StepWords["code"]>> = {
  "seating.arrange": "seats_arranged",
  "seating.copy": "seats_copied",
  "seating.clear": "seats_cleared",
  "seating.change": "seats_late_change",
  "seating.layout": "layout_changed",
  "seating.tables": "tables_changed",
}

/** Records how a change of seats is taken back. `action`: of its audit entry. */
export async function keepSeats(
  tx: Tx,
  actor: Actor,
  opened: OpenPlan,
  step: PlanStep,
  action: string,
  settings: SettingsChange = null,
  leaves: readonly MeetingLeave[] = [],
  layout?: readonly [HallDescription | null, HallDescription | null],
): Promise<MadeStep> {
  const { plan, event, situation, hall } = opened
  const kept = keptStep(step, plan.seats, settings)
  const ids = kept.kind === "lock" ? kept.people : kept.moves.map(([id]) => id)
  if (ids.length === 0 && !settings && !layout) return null
  const names = new Map(situation.participants.map((person) => [person.id, person.name]))
  const [first] = step.kind === "move" ? step.moves : []
  const seat = hall.geometry.seats.find((candidate) => candidate.id === first?.to)
  const seats = step.kind === "move" ? step.moves.flatMap(({ from, to }) => [from ?? [], to ?? []].flat()) : []
  return recordUndoStep(tx, actor, {
    eventId: event.id,
    area: "seating",
    planId: plan.id,
    words: {
      code: WHOLE_CODES[action] ?? (step.kind === "lock" ? lockCode(step.locked) : moveCode(step.moves)),
      title: opened.subject.title,
      seat: seat ? seatValues(seatName(seat)) : null,
      count: ids.length,
    },
    who: ids.slice(0, 3).map((id) => ({ id, name: names.get(id) ?? "" })),
    touched: [plan.id, ...(ids.length > WHOLE ? [] : [...ids, ...new Set(seats)].map((id) => `${plan.id}.${id}`))],
    data: { ...kept, ...(leaves.length > 0 && { leaves }), ...(layout && { layout }) },
  })
}

const lockCode = (locked: boolean) => (locked ? "people_locked" : "people_unlocked")
function moveCode(moves: readonly SeatMove[]): StepWords["code"] {
  const [first, second] = moves
  if (moves.every(({ to }) => to === null)) return "people_unseated"
  if (!second) return "person_seated"
  return moves.length === 2 && first?.to === second.from && first?.from === second.to
    ? "people_swapped"
    : "people_moved"
}

/** The same for a change of the whole plan. `data`: what was written to it beside the seats. */
export function keepWhole(
  tx: Tx,
  actor: Actor,
  opened: OpenPlan,
  action: string,
  moves: readonly SeatMove[],
  data: ReturnType<typeof planData> & { layout?: HallDescription | null },
  leaves: readonly MeetingLeave[] = [],
): Promise<MadeStep> {
  const { plan } = opened
  const { settings } = planData(plan, plan.settings, plan)
  const same = JSON.stringify(settings) === JSON.stringify(data.settings)
  const layout =
    data.layout === undefined || isSame(data.layout, plan.layout) ? undefined : ([plan.layout, data.layout] as const)
  return keepSeats(
    tx,
    actor,
    opened,
    { kind: "move", moves },
    action,
    same ? null : [settings, data.settings],
    leaves,
    layout,
  )
}
