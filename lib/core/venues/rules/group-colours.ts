export type GroupColour = { fill: string; line: string; ink: string; hatched: boolean; angle: number }

/** The direction of the hatching in degrees, for each round of the colours. */
const ANGLES = [45, 45, 135, 90, 0] as const

/**
 * Nine muted colours: blue, amber, green, plum, teal, orange, olive, violet, grey. Text on them has a contrast of at
 * least 7 : 1.
 */
const HUES = [
  { fill: "#c9d8e8", line: "#6c93b8", ink: "#16324a" },
  { fill: "#f4e0b8", line: "#c39a45", ink: "#4a3608" },
  { fill: "#c6dccb", line: "#6d9f7b", ink: "#173824" },
  { fill: "#ead3df", line: "#b37f9b", ink: "#47203a" },
  { fill: "#cbe2e2", line: "#6ba3a5", ink: "#123a3b" },
  { fill: "#f3d6c5", line: "#c78a66", ink: "#51260d" },
  { fill: "#dcdcb4", line: "#9c9a4d", ink: "#38370c" },
  { fill: "#dcd6ee", line: "#9284be", ink: "#2e2453" },
  { fill: "#d5d2cc", line: "#8c867a", ink: "#2b2925" },
] as const

/**
 * The look of the nth delegation (from 0), on screen and on paper. Every second one is hatched, so that neighbours
 * differ in black and white and for colour-blind people. After nine delegations the colours repeat with the other
 * filling, and then with hatching in other directions.
 */
export function groupColour(index: number): GroupColour {
  const place = Math.max(0, Math.trunc(index)) % GROUP_LOOKS
  const hue = HUES[place % HUES.length] ?? HUES[0]
  const round = Math.floor(place / HUES.length)
  return { ...hue, hatched: round > 1 || place % 2 === 1, angle: ANGLES[round] ?? ANGLES[0] }
}

/** Which look each delegation has, by id: its place among the event's delegations. Screens and paper both ask here. */
export const groupPlaces = (delegations: readonly { readonly id: string }[]): Map<string, number> =>
  new Map(delegations.map(({ id }, index) => [id, index]))

/** The number of different looks. */
export const GROUP_LOOKS = HUES.length * ANGLES.length
