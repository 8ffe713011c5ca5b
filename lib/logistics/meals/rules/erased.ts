import type { Erased } from "@/lib/kernel/tables/erased"
import { diners } from "../schema"
import { servingsOf, withServings } from "./orders"

/** An order in which an erased person is one of those who are not on the list: the number stays, and their diet goes. */
export function orderWithout(stored: unknown, { ids }: Erased): unknown {
  const order = diners.safeParse(stored).data
  const erased = order ? [...ids].filter((id) => servingsOf(order).has(id)) : []
  if (!order || erased.length === 0) return stored
  const rest = withServings(order, new Map(erased.map((id) => [id, undefined])), new Map())
  const unlistedPacked = order.unlistedPacked + order.packed.length - rest.packed.length
  return { ...rest, unlisted: order.unlisted + erased.length, unlistedPacked }
}
