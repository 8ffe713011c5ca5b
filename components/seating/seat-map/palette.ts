import { GROUP_LOOKS, groupColour } from "@/lib/core/venues/rules/group-colours"

/** `plain`: the colour behind a text, where the fill is a pattern. */
type SeatPaint = { fill: string; stroke: string; ink: string; plain?: string }

const EMPTY = { fill: "#ffffff", stroke: "#dad5cb", ink: "#5b564d" }
/** The colours of people without a delegation. */
const PERSON = { fill: "#f4f1ea", stroke: "#c3bbab", ink: "#1c1b19" }

/**
 * The fill, outline and text colour of a seat of the nth delegation (null: no delegation; undefined: empty). `prefix`:
 * that of the drawing's <SeatPatterns>.
 */
export function seatPaint(prefix: string, groupIndex: number | null | undefined): SeatPaint {
  if (groupIndex === undefined) return EMPTY
  if (groupIndex === null) return PERSON
  const { fill, line, ink, hatched } = groupColour(groupIndex)
  const paint = { fill, stroke: line, ink }
  return hatched ? { ...paint, fill: `url(#${patternId(prefix, groupIndex)})`, plain: fill } : paint
}

export const patternId = (prefix: string, groupIndex: number): string => `${prefix}-hatch-${groupIndex % GROUP_LOOKS}`
export const blockedPatternId = (prefix: string): string => `${prefix}-blocked`
