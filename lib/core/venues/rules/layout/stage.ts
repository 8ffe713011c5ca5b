import type { HallGeometry } from "../../schema"

/** The space between the seats of a stage and its edge. */
export const STAGE_PADDING = 0.8

/** Where the lectern stands. x counts from the middle of the stage. */
export function lecternPlace(stage: NonNullable<HallGeometry["stage"]>, side = "none"): HallGeometry["lectern"] {
  if (side === "none") return null
  const reach = stage.width / 2 - 2.5
  return { x: side === "left" ? -reach : side === "right" ? reach : 0, y: stage.y + stage.height + 0.6 }
}
