/** CI runs one seeded round of what can be repeated at length; `npm run drill -- rounds` runs them all. */
export const ALL_ROUNDS: boolean = process.env.HUIWU_ROUNDS === "all"

/** How often to repeat something: `few` times in CI, `many` times in the drill. */
export const rounds = (few: number, many: number): number => (ALL_ROUNDS ? many : few)
