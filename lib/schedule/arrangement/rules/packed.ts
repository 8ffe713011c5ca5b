/**
 * Packs hard and medium penalties into one number, so that a single addition handles both: multiples of `HARD` are
 * hard, the rest is medium. Exact while medium stays below 2²⁵ and hard below 2²⁷.
 */
export const HARD = 2 ** 26

export const hardOf = (packed: number): number => Math.round(packed / HARD)
