/** A small seeded generator: whole numbers below a bound. A failing case can be run again by its number. */
export function randomOf(seed: number): (below: number) => number {
  let state = seed * 2654435761 + 1
  return (below) => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0
    return Math.floor((state / 2 ** 32) * below)
  }
}

/** Picks one of some choices with such a generator. */
export const pickerOf =
  (random: (below: number) => number) =>
  <T>(choices: readonly T[]): T =>
    choices[random(choices.length)] as T
