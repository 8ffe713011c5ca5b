import type { Participant } from "@/lib/core/people/schema"
import { headsBehind, splitBlock } from "../constraints/breaches"
import type { PlacedPeople } from "../constraints/placed"

/** A delegation, with the cost of each separate part and of each head behind its first row. */
export type Block = { members: readonly Participant[]; split: number; heads: number }

/** The delegations whose seats change, and those whose heads may end up behind their first row. */
export type Touched = { split: ReadonlySet<string>; heads: ReadonlySet<string> }

/**
 * The costs of whole delegations, which must be traversed. `before`: for the current plan, cached until `forget` is
 * called. `after`: for a plan that is only tried.
 */
export function blockCosts(placed: PlacedPeople, blocks: ReadonlyMap<string, Block>) {
  const heads = (group: string): number => {
    const block = blocks.get(group)
    return block && block.heads > 0 ? block.heads * headsBehind(placed, block.members).cost : 0
  }
  const split = (group: string): number => {
    const block = blocks.get(group)
    return block && block.split > 0 ? block.split * splitBlock(placed, group, block.members).cost : 0
  }
  const [knownHeads, headsBefore] = remembered(heads)
  const [knownSplit, splitBefore] = remembered(split)
  const sum = (groups: ReadonlySet<string>, cost: (group: string) => number): number => {
    let total = 0
    for (const group of groups) total += cost(group)
    return total
  }
  return {
    before: (touched: Touched): number => sum(touched.heads, headsBefore) + sum(touched.split, splitBefore),
    after: (touched: Touched): number => sum(touched.heads, heads) + sum(touched.split, split),
    forget: (): void => {
      knownHeads.clear()
      knownSplit.clear()
    },
  }
}

function remembered(find: (group: string) => number): [Map<string, number>, (group: string) => number] {
  const known = new Map<string, number>()
  return [
    known,
    (group) => {
      const cost = known.get(group) ?? find(group)
      known.set(group, cost)
      return cost
    },
  ]
}
