import { valuesIn } from "@/lib/core/undo-steps/rules/rows"
import type { RowSteps } from "@/lib/core/undo-steps/store/turn"
import { reachOfLogistics } from "../policy"
import { holdBuses, releaseBus } from "./holds"
import { syncPickUps } from "./pick-ups"
import { BUS_STEPS, withRidersTold } from "./write"

/** Vehicles are held and pick-ups are asked for anew. A vehicle that is taken, or a bus that is too full, becomes a finding. */
export const rowSteps: RowSteps = {
  rules: BUS_STEPS,
  of: "event",
  reach: reachOfLogistics,
  turn: (turning, reverse) =>
    withRidersTold(turning, async () => {
      const reversed = await reverse()
      if (!reversed.ok) return reversed
      const rows = reversed.value
      const busIds = [...valuesIn(rows, "Bus", "id"), ...valuesIn(rows, "BusRun", "busId")]
      for (const busId of busIds) await releaseBus(turning.tx, turning.event.id, busId)
      const holding = await holdBuses(turning, busIds)
      return holding.ok ? syncPickUps(turning, valuesIn(rows, "Arrival", "pickUpKey")) : holding
    }),
}
