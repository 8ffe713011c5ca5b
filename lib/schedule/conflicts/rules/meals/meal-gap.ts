/** A meal on one day: a person needs `needed` free minutes in one piece between `from` and `to`. */
export type MealWindow = { name: string; from: number; to: number; needed: number }

/**
 * Free time for a meal: `left` minutes between the slots `before` and `after` (−1 = the limits of the meal's hours).
 */
export type MealGap = { left: number; before: number; after: number }

/**
 * The longest free period of one person within the hours of a meal. `slots`: indexes of the person's slots in these
 * hours, by start; `from`/`to`: their times. When nothing is free, names only the longest slot.
 */
export function longestGap(
  window: MealWindow,
  slots: ArrayLike<number>,
  count: number,
  from: Int32Array,
  to: Int32Array,
): MealGap {
  const best: MealGap = { left: -1, before: -1, after: -1 }
  let free = window.from
  let last = -1
  for (let i = 0; i < count; i += 1) {
    const slot = slots[i] as number
    const gap = (from[slot] as number) - free
    if (gap > best.left) {
      best.left = gap
      best.before = last
      best.after = slot
    }
    if ((to[slot] as number) > free) {
      free = to[slot] as number
      last = slot
    }
  }
  const rest = window.to - free
  if (rest > best.left) {
    best.left = rest
    best.before = last
    best.after = -1
  }
  if (best.left >= 0) return best
  return { left: 0, before: last, after: -1 }
}
