import { laterStep } from "@/lib/core/undo-steps/queries/later"
import type { Turn } from "@/lib/core/undo-steps/store/turn"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { storedHall } from "@/lib/core/venues/rules/stored"
import type { HallDescription } from "@/lib/core/venues/schema"
import type { Actor } from "@/lib/kernel/actor"
import { accept, refuse } from "@/lib/kernel/outcome"
import { isSame } from "@/lib/kernel/same"
import type { Tx } from "@/lib/platform/db"
import { turnedStep } from "../rules/kept-step"
import { seatsKept } from "../rules/new-layout"
import { type PlanInput, planState } from "../schema"
import { type SeatStep, seatStep } from "../schema/step"
import { turnAbsences } from "./absences"
import { followTables } from "./follow-tables"
import { lockSeats } from "./lock"
import { moveSeats } from "./move"
import { loadLayout, writeLayout } from "./write-layout"

/**
 * Takes a recorded change of seats back, or makes it again, with the refusals of moving and locking. Settings that were changed
 * with the seats return too, unless they have been changed since.
 */
export const turn: Turn = async (tx, actor, stored, redo, zone) => {
  const { eventId, planId, data } = stored
  const kept = seatStep.open(data)
  const step = turnedStep(kept, redo)
  const input = { eventId, planId }
  const action = redo ? "seating.redo" : "seating.undo"
  // The leave comes first, because nobody on leave can be given a seat.
  if (kept.kind === "move" && kept.leaves) {
    const turned = await turnAbsences(tx, actor, eventId, kept.leaves, redo)
    if (!turned.ok) return turned
  }
  if (kept.kind === "move" && !(await turnLayout(tx, actor, input, kept, redo)))
    return refuse((await laterStep({ ...stored, touched: [planId] }, zone, tx)) ?? { code: "layout_changed_meanwhile" })
  if (kept.kind === "move") await turnSettings(tx, input, kept, redo)
  const done =
    step.kind === "move"
      ? await moveSeats(tx, actor, { ...input, moves: [...step.moves] }, action)
      : await lockSeats(
          tx,
          actor,
          { ...input, participationIds: [...step.participationIds], locked: step.locked },
          action,
        )
  if (done.ok) return accept({ seats: { step, revision: done.value.revision } })
  if (done.refusal.code !== "seated_elsewhere_meanwhile") return done
  // Moved with the whole plan, which names nobody.
  return refuse((await laterStep({ ...stored, touched: [planId] }, zone, tx)) ?? done.refusal)
}

async function turnSettings(
  tx: Tx,
  { eventId, planId: id }: PlanInput,
  { settings }: Extract<SeatStep, { kind: "move" }>,
  redo: boolean,
): Promise<void> {
  if (!settings) return
  const [from, to] = redo ? settings : [settings[1], settings[0]]
  const row = await tx.seatingPlan.findFirst({ where: { id, eventId }, select: { settings: true } })
  // Who stays away from a shared hall follows from the moves.
  const read = (stored: unknown) => ({ ...planState.parse(stored), away: [] })
  if (!row || JSON.stringify(read(row.settings)) !== JSON.stringify(read(from))) return
  const { away } = planState.parse(row.settings)
  await tx.seatingPlan.update({ where: { id }, data: { settings: { ...read(to), away } } })
}

/** False when the layout has been changed since, or somebody else now sits on a seat that would go. */
async function turnLayout(
  tx: Tx,
  actor: Actor,
  { eventId, planId: id }: PlanInput,
  { layout, moves }: Extract<SeatStep, { kind: "move" }>,
  redo: boolean,
): Promise<boolean> {
  if (!layout) return true
  const row = await tx.seatingPlan.findFirst({ where: { id, eventId }, include: { assignments: true } })
  const read = (stored: unknown): HallDescription | null => (stored ? storedHall(stored) : null)
  const from = read(layout[redo ? 0 : 1])
  const to = read(layout[redo ? 1 : 0])
  if (!row || row.hallFromId !== null || !isSame(read(row.layout), from)) return false
  const before = hallGeometry(await loadLayout(tx, row.hallId, from))
  const after = hallGeometry(await loadLayout(tx, row.hallId, to))
  const kept = seatsKept(before, after)
  const moving = new Set(moves.map(([participationId]) => participationId))
  if (row.assignments.some(({ seatId, participationId }) => !kept.has(seatId) && !moving.has(participationId)))
    return false
  await writeLayout(tx, row, to)
  await followTables(tx, actor, { eventId, planId: id }, before, after)
  return true
}
