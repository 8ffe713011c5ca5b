import { requestsOf } from "@/lib/cars/cars/queries/requests"
import { isWayHome } from "@/lib/cars/cars/rules/rides"
import { type CarRequest, PRIVATE_ORIGIN } from "@/lib/cars/cars/schema/request"
import type { Tx } from "@/lib/platform/db"

/** The place at which the veteran of each request lives, by request. A request begins there, unless it is a way home alone. */
export async function veteransPlaces(tx: Tx, requests: readonly CarRequest[]): Promise<Map<string, string>> {
  const own = requests.filter(({ originKind }) => originKind === PRIVATE_ORIGIN)
  const keys = own.filter(({ shape }) => shape === "ONE_WAY").map(({ originKey }) => originKey)
  const all = keys.length === 0 ? [] : await requestsOf(tx, { originKind: PRIVATE_ORIGIN, originKey: { in: keys } })
  const kinOf = ({ originKey }: CarRequest): CarRequest[] => all.filter((other) => other.originKey === originKey)
  return new Map(own.map((request) => [request.id, isWayHome(request, kinOf(request)) ? request.toId : request.fromId]))
}
