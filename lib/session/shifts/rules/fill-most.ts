import { chance, whole } from "@/lib/kernel/dice"
import { overlaps } from "@/lib/kernel/interval"
import type { Board, Helper, Turn } from "./fill-board"
import { busySweep, countTries, exchange, findExchange, give } from "./fill-board"
import { pickAny } from "./turns"

const TRIES_PER_TURN = 600
const SETBACK = 0.002

/** Gives every open place for which somebody is free to whoever of them works least. */
export function dealOpenPlaces({ gaps, keepers }: Board): void {
  const sweeps = keepers.map(({ turns }) => busySweep(turns))
  const freeFrom = keepers.map(() => -Infinity)
  for (const gap of gaps) {
    const open = gap.turns.filter(({ keeper }) => !keeper)
    if (open.length === 0) continue
    const free = gap.candidates
      .filter(({ index }) => (freeFrom[index] as number) <= gap.from && !sweeps[index]?.(gap))
      .sort((a, b) => a.minutes - b.minutes)
    for (const [at, helper] of free.slice(0, open.length).entries()) {
      give(open[at] as Turn, helper)
      freeFrom[helper.index] = gap.to
    }
  }
}

/** Fills more places by a random walk. */
export function fillMorePlaces(board: Board): void {
  const { turns, dice } = board
  const open = turns.filter(({ keeper }) => !keeper)
  let fewest = open.length
  let best: (Helper | undefined)[] | null = null
  for (let left = countTries(board, TRIES_PER_TURN); left > 0 && open.length > 0; left--) {
    const other = pickAny(dice, turns) as Turn
    const swap = findExchange(other, pickAny(dice, other.gap.candidates) as Helper)
    if (swap) exchange(swap)
    const at = whole(dice, open.length)
    const turn = open[at] as Turn
    const helper = pickAny(dice, turn.gap.candidates) as Helper
    const inTheWay = helper.turns.filter((own) => overlaps(own, turn))
    if (inTheWay.length > 2) continue
    if (inTheWay.length === 2) {
      if (chance(dice) > SETBACK) continue
      best ??= turns.map(({ keeper }) => keeper)
    }
    open[at] = open[open.length - 1] as Turn
    open.pop()
    for (const own of inTheWay) give(own, undefined)
    open.push(...inTheWay)
    give(turn, helper)
    if (open.length <= fewest) [fewest, best] = [open.length, null]
  }
  if (best) for (const [at, turn] of turns.entries()) give(turn, best[at])
}
