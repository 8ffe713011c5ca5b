import { type Listed, nameOrder } from "@/lib/core/people/rules/name-order"
import type { SeatingCustoms } from "../schema"

/**
 * The rank of each person in the event's order of names (lib/core/people/rules/name-order.ts): participation id → rank, 0
 * first.
 */
export const strokeRanks = (people: readonly Listed[], customs: SeatingCustoms): Map<string, number> =>
  new Map(nameOrder(people, customs).map((person, index) => [person.id, index]))
