/** How much a seat shows: the colour, the surname, the name, or also its number and marks. */
const DETAILS = ["blocks", "surname", "name", "full"] as const
export type Detail = (typeof DETAILS)[number]

/** The scale (pixels per drawing unit) from which each level is legible. */
const FROM: readonly (readonly [number, Detail])[] = [
  [1.55, "full"],
  [0.55, "name"],
  [0.4, "surname"],
]

export const detailAt = (scale: number): Detail => FROM.find(([least]) => scale >= least)?.[1] ?? "blocks"
