import type { RowSteps } from "@/lib/core/undo-steps/store/turn"
import { reachOfLogistics } from "@/lib/logistics/buses/policy"
import { withDifferencesTold } from "@/lib/session/itineraries/store/tell-differences"
import { schedulePart } from "../queries/arrangements"
import { MEAL_STEPS } from "./sittings"

/** Counts are worked out on reading, and the page shows where they differ from what the kitchen was told. */
export const rowSteps: RowSteps = {
  rules: MEAL_STEPS,
  of: "event",
  reach: reachOfLogistics,
  turn: (turning, reverse) => withDifferencesTold(turning, schedulePart, () => reverse()),
}
