export const pairsOf = (count: number): number => (count * (count - 1)) / 2

/** The maximum number of pairs at the same table for `count` people: fills the largest tables first. */
export function mostPairs(count: number, capacities: readonly number[]): number {
  let left = count
  let pairs = 0
  for (const capacity of [...capacities].sort((a, b) => b - a)) {
    const atTable = Math.min(left, capacity)
    pairs += pairsOf(atTable)
    left -= atTable
  }
  return pairs
}

/** The minimum number of pairs at the same table for `count` people: spreads them evenly. */
export function fewestPairs(count: number, tables: number): number {
  if (tables === 0) return 0
  const each = Math.floor(count / tables)
  const more = count % tables
  return more * pairsOf(each + 1) + (tables - more) * pairsOf(each)
}

/** The number of guests in each class; classes are 0 … K−1. */
export function classSizes(classes: readonly number[]): number[] {
  const sizes = new Array<number>(Math.max(-1, ...classes) + 1).fill(0)
  for (const guestClass of classes) if (guestClass >= 0) sizes[guestClass] = (sizes[guestClass] ?? 0) + 1
  return sizes
}
