import type { RowSteps } from "@/lib/core/undo-steps/store/turn"
import { accept, refuse } from "@/lib/kernel/outcome"
import { mayPlanTasks } from "@/lib/session/tasks/policy"
import { loadShifts } from "../queries/rota"
import { changeRota, ROTA_STEPS } from "./write"

/** Somebody cannot come back to a place that another has taken meanwhile. */
export const rowSteps: RowSteps = {
  rules: ROTA_STEPS,
  of: "event",
  reach: (actor, membership) => (mayPlanTasks(actor, membership) ? "all" : "none"),
  turn: (turning, reverse) =>
    changeRota(turning, async () => {
      const reversed = await reverse()
      if (!reversed.ok) return reversed
      const { shifts } = await loadShifts(turning.event.id, turning.tx)
      const crowded = shifts.find(({ holders, needed }) => holders.length > needed)
      return crowded ? refuse({ code: "shift_full", count: crowded.needed }) : accept({})
    }),
}
