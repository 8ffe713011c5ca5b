import type { RowSteps } from "@/lib/core/undo-steps/store/turn"
import { ROW_STEPS } from "@/lib/workflows/nouns/answers/row-steps"

/** Who turns the steps of an area of rows. A noun that has a part of the plan gives that area another name than its own. */
export const rowStepsOf = (area: string): RowSteps | undefined =>
  Object.values(ROW_STEPS).find(({ rules }) => rules.area === area)
