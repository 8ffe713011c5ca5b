import { applyFloorEdit, type FloorRefusal } from "@/lib/core/venues/rules/floor-plan/edit"
import { layOutTables } from "@/lib/core/venues/rules/floor-plan/first-layout"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import type { HallDescription } from "@/lib/core/venues/schema"
import { MAX_TABLES } from "@/lib/core/venues/schema/floor-plan"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { firstTables } from "../rules/first-tables"
import { seatsKept, seatsLost, withoutLostPlaces } from "../rules/new-layout"
import type { SeatMove, StepDone } from "../schema"
import type { EditLayoutInput, LayoutSource, StartLayoutInput } from "../schema/layout"
import type { SeatingRefusal } from "../schema/refusals"
import { keepWhole } from "./keep"
import { type OpenPlan, openPlan } from "./open"
import { auditMoves, planData } from "./write"
import { loadLayout, writeLayout } from "./write-layout"

type Changed = Outcome<StepDone & { unseated: number }, SeatingRefusal | FloorRefusal>

/** Gives an opened plan another layout as one undo step. People on seats that are gone lose them. */
async function changeLayout(tx: Tx, actor: Actor, opened: OpenPlan, layout: HallDescription | null): Promise<Changed> {
  const { plan, hall, situation } = opened
  if (plan.hallFrom) return refuse({ code: "hall_shared", title: plan.hallFrom.title })
  const geometry = hallGeometry(await loadLayout(tx, plan.hallId, layout))
  const kept = seatsKept(hall.geometry, geometry)
  const lost = seatsLost(plan.seats, kept)
  const locked = situation.participants.find(({ id }) =>
    lost.some((seat) => seat.locked && seat.participationId === id),
  )
  if (locked) return refuse({ code: "person_locked", name: locked.name })
  const moves = lost.map(
    ({ participationId, seatId }): SeatMove => ({ participationId, from: seatId, to: null, reason: null }),
  )
  const rest = withoutLostPlaces(plan, kept, geometry)
  const data = planData(rest, plan.settings, rest)
  await tx.seatAssignment.deleteMany({ where: { planId: plan.id, seatId: { in: lost.map(({ seatId }) => seatId) } } })
  await tx.seatingPlan.update({ where: { id: plan.id }, data })
  await writeLayout(tx, plan, layout)
  await auditMoves(tx, actor, opened, "seating.layout", moves, { hall: hall.name })
  const made = await keepWhole(tx, actor, opened, "seating.layout", moves, { ...data, layout })
  return accept({ revision: plan.revision + 1, made, unseated: lost.length })
}

/**
 * Makes one edit to the floor plan of a session, which from then on has a layout of its own. Refusals: those of `openPlan` and
 * `applyFloorEdit`, hall_shared, person_locked.
 */
export const editLayout = (actor: Actor, input: EditLayoutInput): Promise<Changed> =>
  inTransaction(async (tx): Promise<Changed> => {
    const opened = await openPlan(tx, actor, input)
    if (!opened.ok) return opened
    const edited = applyFloorEdit(opened.value.hall.description, input.edit)
    return edited.ok ? changeLayout(tx, actor, opened.value, edited.value) : edited
  })

function layoutFrom({ hall, situation }: OpenPlan, from: LayoutSource): Outcome<HallDescription | null, FloorRefusal> {
  if (from.kind === "room") return accept(null)
  const tables = firstTables(situation, from)
  return tables.length > MAX_TABLES ? refuse({ code: "floor_limit" }) : accept(layOutTables(hall.name, tables))
}

/** Replaces the layout of a session. Refusals: as `editLayout`. */
export const startLayout = (actor: Actor, input: StartLayoutInput): Promise<Changed> =>
  inTransaction(async (tx): Promise<Changed> => {
    const opened = await openPlan(tx, actor, input)
    if (!opened.ok) return opened
    const layout = layoutFrom(opened.value, input.from)
    return layout.ok ? changeLayout(tx, actor, opened.value, layout.value) : layout
  })
