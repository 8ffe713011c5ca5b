import type { Problem, Score } from "../schema"

/** Converts penalties to a score, avoiding −0. */
export const score = (hard: number, medium: number, soft: number): Score => [0 - hard, 0 - medium, 0 - soft]

/** The number of the last grain if it does not exist; 1 if the meeting spans two days; else 0. */
export function overtime({ grains }: Pick<Problem, "grains">, start: number, duration: number): number {
  const last = start + duration - 1
  if (last >= grains.length) return last
  return grains[start]?.day === grains[last]?.day ? 0 : 1
}

/** Below 0 when the first score is worse, above 0 when it is better. Compares hard, then medium, then soft. */
export const compareScores = (a: Score, b: Score): number => a[0] - b[0] || a[1] - b[1] || a[2] - b[2]
