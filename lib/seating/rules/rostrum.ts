import type { EventSettings } from "@/lib/core/events/schema"
import { isInChina } from "@/lib/kernel/office-profile"
import type { OrderKey } from "../schema/orders"

export type ParityRule = Pick<EventSettings, "evenRule" | "twoPersonRule">

/**
 * How each rule arranges an even row. `mirrored`: no. 2 sits at the right hand of no. 1, and all others change sides as
 * well. `firstOnAxis`: no. 1 sits on the middle line, so that one side has one more seat; otherwise the line runs
 * between 1 and 2. `shownAs`: the named order that explains it. To add a rule, add its name to EVEN_RULES
 * (lib/core/events/schema.ts) and to the frozen settings beside it, a line here, its order in ORDER_KEYS, and their words.
 */
type EvenRow = { readonly mirrored: boolean; readonly firstOnAxis: boolean; readonly shownAs: OrderKey }
const EVEN_ROWS: Readonly<Record<ParityRule["evenRule"], EvenRow>> = {
  E1: { mirrored: false, firstOnAxis: false, shownAs: "rostrumE1" },
  E2: { mirrored: true, firstOnAxis: false, shownAs: "rostrumE2" },
  centerFixed: { mirrored: false, firstOnAxis: true, shownAs: "rostrumCentre" },
}
export const evenRow = ({ evenRule }: Pick<ParityRule, "evenRule">): EvenRow => EVEN_ROWS[evenRule]

/**
 * The ranks (1 = first) of one rostrum row from left to right as seen from the audience. No. 1 in the
 * centre, no. 2 at no. 1's left hand (the audience's right), then alternating. Even rows follow EVEN_ROWS. Two people:
 * `firstOnLeft` puts no. 1 on the left when facing the audience, which gives 2 1 here.
 */
export function rostrumOrder(count: number, rule: ParityRule): number[] {
  const left: number[] = []
  const right: number[] = []
  for (let rank = 2; rank <= count; rank++) (rank % 2 === 0 ? right : left).push(rank)
  const order = count > 0 ? [...left.reverse(), 1, ...right] : []
  return mirrored(count, rule) ? order.reverse() : order
}

function mirrored(count: number, rule: ParityRule): boolean {
  // By international protocol the place of honour is on the right, in rows of any length.
  if (!isInChina()) return true
  if (count % 2 === 1) return false
  if (count === 2 && rule.twoPersonRule === "firstOnLeft") return true
  return evenRow(rule).mirrored
}

/** The same row as seen from the stage: the mirror image. */
export const stageView = <T>(hallView: readonly T[]): T[] => [...hallView].reverse()
