import { itemLine, nightLines } from "@/lib/logistics/costs/rules/figures"
import { fenIn } from "@/lib/logistics/costs/rules/sums"
import type { CostItem, CostLine } from "@/lib/logistics/costs/schema"
import type { Beds } from "@/lib/logistics/lodging/schema"
import type { Visit } from "../schema"
import { headsAt, mealsAmong } from "./meals"

/**
 * What a visit costs, and whom. The office pays the working meal, and everything of an inspection. Guests pay for every other meal
 * and for their rides. Their rooms they settle with the hotel, so those are no part of this account.
 */
export function visitLines(
  visit: Pick<Visit, "kind" | "visitors" | "stops" | "trips">,
  beds: Beds,
  items: readonly CostItem[],
): CostLine[] {
  const hasGuests = visit.kind === "reception"
  const meals = mealsAmong(visit.stops).map((stop): CostLine => {
    const isCharged = hasGuests && !stop.meal.working
    const heads = headsAt(visit, stop)
    const quantity = isCharged ? Math.min(heads, visit.visitors.length) : heads
    const fen = quantity * stop.meal.priceFen
    return { part: isCharged ? "guests" : "meals", kind: "meals", title: stop.title, quantity, fen }
  })
  const fen = visit.trips.reduce((sum, trip) => sum + trip.fen, 0)
  const quantity = visit.trips.length
  const driven: CostLine = { part: hasGuests ? "guests" : "other", kind: "trips", title: "", quantity, fen }
  return [
    ...(hasGuests ? [] : nightLines(beds)),
    ...meals,
    ...(quantity > 0 ? [driven] : []),
    ...items.map((item) => itemLine(item, item.actualFen ?? item.budgetFen)),
  ]
}

/** 应收未收 */
export const owedFenOf = (lines: readonly Pick<CostLine, "part" | "fen">[]): number =>
  fenIn(lines, ["guests"]) - fenIn(lines, ["collected"])
