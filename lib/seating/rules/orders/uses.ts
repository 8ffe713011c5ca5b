import { kindRules } from "@/lib/core/meetings/schema/kinds"
import type { SeatingSettings } from "../../schema"
import type { OrderKey } from "../../schema/orders"
import { evenRow, type ParityRule } from "../rostrum"

/** custom: chosen in the event's settings. titles: the meetings whose seats follow this order. */
export type OrderUse = { custom: boolean; titles: string[] }
export type OrderUses = Partial<Record<OrderKey, OrderUse>>

export type PlanInUse = {
  title: string
  kind: string
  settings: Pick<SeatingSettings, "rostrum" | "deputyLayout" | "delegationOrder" | "insideOrder" | "zoneOrder">
}

/** The orders an event uses, by its settings and its plans. Titles are in the order of `plans`. */
export function ordersInUse(customs: ParityRule, plans: readonly PlanInUse[]): OrderUses {
  const uses: OrderUses = {}
  const use = (key: OrderKey): OrderUse => {
    const known = uses[key] ?? { custom: false, titles: [] }
    uses[key] = known
    return known
  }
  use(evenRow(customs).shownAs).custom = true
  if (customs.twoPersonRule === "firstOnLeft") use("rostrumTwo").custom = true
  for (const { title, kind, settings } of plans) {
    for (const key of keysOf(kind, settings)) {
      const { titles } = use(key)
      if (!titles.includes(title)) titles.push(title)
    }
  }
  return uses
}

const SIDE_BY_SIDE = { leftToRight: "strips", centreOut: "stripsCentre", rotated: "congress" } as const
const ALONG_ROWS = { rows: "bands", snakeRows: "bandsSnake" } as const

function keysOf(kind: string, settings: PlanInUse["settings"]): OrderKey[] {
  const { rostrum, deputyLayout, delegationOrder, insideOrder, zoneOrder } = settings
  const executive = rostrum === "executive" || (rostrum === "byKind" && kindRules(kind).rostrum === "executive")
  const laid = deputyLayout === "strips" ? SIDE_BY_SIDE[delegationOrder] : ALONG_ROWS[deputyLayout]
  return [...(executive ? (["rostrumExecutive"] as const) : []), laid, insideOrder, zoneOrder]
}
