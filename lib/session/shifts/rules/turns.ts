import type { Dice } from "@/lib/kernel/dice"
import { whole } from "@/lib/kernel/dice"

/** One person's place on a shift, while a search hands it from one keeper to another. */
type Turn<K> = { keeper?: K }

/** What a search has to know in order to share turns out. `gives` is the turn that the keeper gives up in return. */
export type Sharing<K, T> = {
  readonly fits: (keeper: K, gets: T, gives?: T) => boolean
  /** By how much the keeper's part of the unfairness grows. */
  readonly growth: (keeper: K, gets?: T, gives?: T) => number
  readonly give: (turn: T, keeper: K | undefined) => void
}

export const pickAny = <T>(dice: Dice, all: readonly T[]): T | undefined => all[whole(dice, all.length)]

/** By how much the square of a load grows. The sum of the squares is least when all loads are level. */
export const squareGrowth = (load: number, more: number): number => more * (2 * load + more)

/** Hands a turn to somebody else, and `back` from them in return, if both fit. */
export function handOver<K, T extends Turn<K>>({ fits, give }: Sharing<K, T>, turn: T, to: K, back?: T): boolean {
  const from = turn.keeper
  if (!fits(to, turn, back) || (from && back && !fits(from, back, turn))) return false
  give(turn, to)
  if (back) give(back, from)
  return true
}

/** Tries so many random moves and as many swaps, and makes those that fit and do not make it less fair. */
export function levelOut<K, T extends Turn<K>>(
  sharing: Sharing<K, T>,
  { turns, keepers, dice }: { readonly turns: readonly T[]; readonly keepers: readonly K[]; readonly dice: Dice },
  tries: number,
): void {
  const tryMove = (turn: T | undefined, to: K | undefined, back?: T): void => {
    if (!turn || !to || turn.keeper === to) return
    const from = turn.keeper
    if (from && sharing.growth(from, back, turn) + sharing.growth(to, turn, back) > 0) return
    handOver<K, T>(sharing, turn, to, back)
  }
  for (let tried = 0; tried < tries; tried++) {
    tryMove(pickAny(dice, turns), pickAny(dice, keepers))
    const back = pickAny(dice, turns)
    tryMove(pickAny(dice, turns), back?.keeper, back)
  }
}
