import type { Compiled } from "./compile"

/** The first grain and the end of a meeting's hold on a room. Set-up and clear-away are limited to the day. */
export function holdFrom(c: Compiled, m: number, start: number): number {
  const before = c.before[m] as number
  return before === 0 ? start : Math.max(c.dayFrom[start] as number, start - before)
}
export function holdTo(c: Compiled, m: number, start: number): number {
  const end = start + (c.duration[m] as number)
  const after = c.after[m] as number
  return after === 0 ? end : Math.max(end, Math.min(c.dayTo[start] as number, end + after))
}

/** Adds a meeting's hold to its room, or removes it with −1. */
export function countHold(c: Compiled, usage: Int32Array, m: number, start: number, room: number, by: 1 | -1): void {
  const to = room * c.row + holdTo(c, m, start)
  for (let at = room * c.row + holdFrom(c, m, start); at < to; at++) usage[at] = (usage[at] as number) + by
}
