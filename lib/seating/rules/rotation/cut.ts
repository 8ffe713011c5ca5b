import { longestRising } from "@/lib/kernel/rising"
import { memberShift, type Turn } from "./turn"

/** By how much a list was rotated, as read from the seats. `kept`: indexes of people who fit that order. */
export type Cut = { readonly shift: number; readonly kept: ReadonlySet<number> }

/** How many people at the beginning are considered as the start of the list. */
const ASKED = 5

/**
 * Finds the rotation of a list from the seats: the shift with the fewest people out of order, among the required one
 * and those that begin with one of the first people. `ranks`: positions in the order of names.
 */
export function cutOf(ranks: readonly number[], turn: Turn): Cut {
  const place = new Map([...ranks].sort((a, b) => a - b).map((rank, index) => [rank, index]))
  const places = ranks.map((rank) => place.get(rank) ?? 0)
  const due = memberShift(ranks.length, turn)
  let best: Cut | null = null
  for (const shift of new Set([due, ...places.slice(0, ASKED)])) {
    const kept = longestRising(places.map((position) => (position - shift + places.length) % places.length))
    if (!best || kept.size > best.kept.size) best = { shift, kept }
  }
  return best ?? { shift: due, kept: new Set() }
}

/**
 * True when a list of `members` is rotated as required for this session. People who joined or left may move the cut
 * slightly, so any shift nearer to this session's than to the next one's is accepted.
 */
export function isDue(shift: number, members: number, turn: Turn): boolean {
  const off = Math.abs(shift - memberShift(members, turn))
  return Math.min(off, members - off) <= Math.max(1, Math.floor(members / (2 * turn.sessionsInTerm)))
}
