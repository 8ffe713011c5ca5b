import { eventFor } from "@/lib/core/events/queries/access"
import { isPictureOfHall } from "@/lib/core/venues/queries/floor-pictures"
import { applyFloorEdit, type FloorRefusal } from "@/lib/core/venues/rules/floor-plan/edit"
import { layOutTables } from "@/lib/core/venues/rules/floor-plan/first-layout"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { fitPicture } from "@/lib/core/venues/rules/picture"
import { layoutOfPlan, storedHall } from "@/lib/core/venues/rules/stored"
import { usualHall } from "@/lib/core/venues/rules/usual-hall"
import type { HallDescription } from "@/lib/core/venues/schema"
import { type FloorEdit, MAX_TABLES } from "@/lib/core/venues/schema/floor-plan"
import { type NamedLayoutRefusal, writeNamedLayout } from "@/lib/core/venues/store/named-layouts"
import type { Actor } from "@/lib/kernel/actor"
import { officeLocale } from "@/lib/kernel/office-profile"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { firstTables } from "../rules/first-tables"
import { seatsKept, seatsLost, withoutLostPlaces } from "../rules/new-layout"
import type { SeatMove, StepDone } from "../schema"
import type { EditLayoutInput, LayoutSource, SaveLayoutInput, StartLayoutInput } from "../schema/layout"
import type { SeatingRefusal } from "../schema/refusals"
import { followTables } from "./follow-tables"
import { keepWhole } from "./keep"
import { type OpenPlan, openPlan } from "./open"
import { auditMoves, planData } from "./write"
import { loadLayout, writeLayout } from "./write-layout"

export type LayoutChange = StepDone & { unseated: number }
type LayoutRefusal = FloorRefusal | { readonly code: "no_such_layout" }
type Changed = Outcome<LayoutChange, SeatingRefusal | LayoutRefusal>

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
  await followTables(tx, actor, { eventId: opened.event.id, planId: plan.id }, hall.geometry, geometry)
  await auditMoves(tx, actor, opened, "seating.layout", moves, { hall: hall.name })
  const made = await keepWhole(tx, actor, opened, "seating.layout", moves, { ...data, layout })
  return accept({ revision: plan.revision + 1, made, unseated: lost.length })
}

/** `editLayout` for an opened plan. */
export async function applyLayoutEdit(tx: Tx, actor: Actor, opened: OpenPlan, edit: FloorEdit): Promise<Changed> {
  if (edit.op === "picture" && edit.picture && !(await isPictureOfHall(tx, edit.picture.id, opened.plan.hallId)))
    return refuse({ code: "no_such_object" })
  const edited = applyFloorEdit(opened.hall.description, edit)
  return edited.ok ? changeLayout(tx, actor, opened, edited.value) : edited
}

/**
 * Makes one edit to the floor plan of a session, which from then on has a layout of its own. Refusals: those of `openPlan` and
 * `applyFloorEdit`, hall_shared, person_locked.
 */
export const editLayout = (actor: Actor, input: EditLayoutInput): Promise<Changed> =>
  inTransaction(async (tx): Promise<Changed> => {
    const opened = await openPlan(tx, actor, input)
    return opened.ok ? applyLayoutEdit(tx, actor, opened.value, input.edit) : opened
  })

async function layoutFrom(
  tx: Tx,
  { hall, plan, situation }: OpenPlan,
  from: LayoutSource,
): Promise<Outcome<HallDescription | null, LayoutRefusal>> {
  if (from.kind === "room") return accept(null)
  if (from.kind === "named") {
    const named = await tx.namedLayout.findFirst({ where: { id: from.id, room: { hall: { id: plan.hallId } } } })
    return named ? accept(storedHall(named.description)) : refuse({ code: "no_such_layout" })
  }
  if (from.kind === "rows") {
    const floor = wordsFor(officeLocale(), "venues")("hall.firstFloor")
    return accept(usualHall(hall.name, floor, { layout: "theatre", capacity: from.seats }))
  }
  const tables = firstTables(situation, from)
  if (tables.length > MAX_TABLES) return refuse({ code: "floor_limit" })
  const layout = layOutTables(hall.name, tables)
  const picture = hall.description.floorPlan?.picture
  const room = layout.floorPlan
  return accept(picture ? { ...layout, floorPlan: { ...room, picture: fitPicture(picture, room) } } : layout)
}

/** Replaces the layout of a session. The venue's plan stays under new tables. Refusals: as `editLayout`, no_such_layout. */
export const startLayout = (actor: Actor, input: StartLayoutInput): Promise<Changed> =>
  inTransaction(async (tx): Promise<Changed> => {
    const opened = await openPlan(tx, actor, input)
    if (!opened.ok) return opened
    const layout = await layoutFrom(tx, opened.value, input.from)
    return layout.ok ? changeLayout(tx, actor, opened.value, layout.value) : layout
  })

type Saved = Outcome<{ id: string; replaced: boolean }, SeatingRefusal | NamedLayoutRefusal>

/**
 * Keeps the present layout of a session, also of a closed one, for its room. The same name replaces. Refusals: no_such_event,
 * no_such_plan, and those of `writeNamedLayout`.
 */
export const saveNamedLayout = (actor: Actor, { eventId, planId, name }: SaveLayoutInput): Promise<Saved> =>
  inTransaction(async (tx): Promise<Saved> => {
    if (!(await eventFor(actor, eventId, tx))) return refuse({ code: "no_such_event" })
    const plan = await tx.seatingPlan.findFirst({
      where: { id: planId, eventId },
      select: { layout: true, hall: true },
    })
    if (!plan) return refuse({ code: "no_such_plan" })
    return writeNamedLayout(tx, actor, { roomId: plan.hall.roomId, name, description: layoutOfPlan(plan) })
  })
