import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { inTransaction } from "@/lib/platform/db"
import { seatAnew, seatOthers } from "../rules/seat-rest"
import type { StepDone } from "../schema"
import type { SeatingRefusal } from "../schema/refusals"
import type { SeatRestInput } from "../schema/seat-rest"
import { type Arranged, writeArrangement } from "./arrange"
import { openPlan } from "./open"

type Seated = Outcome<StepDone & Arranged, SeatingRefusal>

/**
 * Seats people with the plan's stored settings, as one undo step. `seated` counts everybody who has a seat afterwards.
 * Refusals: those of `openPlan`.
 */
export const seatRest = (actor: Actor, input: SeatRestInput): Promise<Seated> =>
  inTransaction(async (tx): Promise<Seated> => {
    const opened = await openPlan(tx, actor, input)
    if (!opened.ok) return opened
    const { settings } = opened.value.plan
    return accept(await writeArrangement(tx, actor, opened.value, settings, input.anew ? seatAnew : seatOthers))
  })
