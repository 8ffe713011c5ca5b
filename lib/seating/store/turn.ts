import { laterStep } from "@/lib/core/undo-steps/queries/later"
import type { Turn } from "@/lib/core/undo-steps/store/turn"
import { accept, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { turnedStep } from "../rules/kept-step"
import { type PlanInput, planState } from "../schema"
import { type SeatStep, seatStep } from "../schema/step"
import { turnAbsences } from "./absences"
import { lockSeats } from "./lock"
import { moveSeats } from "./move"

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
