import { isWayHome } from "@/lib/cars/cars/rules/rides"
import type { CarRequest } from "@/lib/cars/cars/schema/request"

type Journey = Pick<CarRequest, "shape" | "arrive" | "fromId" | "toId" | "state">

/**
 * The requests of one stop that count, out of all in the order of time, cancelled ones too. `main` is the latest one from their door.
 * `homeward` is there when the way back of that has been driven without them, or alone when they come by themselves.
 */
export function currentRequests<Request extends Journey>(
  all: readonly Request[],
): { main?: Request; homeward?: Request } {
  const standing = all.filter(({ state }) => state !== "CANCELLED")
  const first = standing.findLastIndex((request) => !isWayHome(request, all))
  return { main: standing[first], homeward: standing.slice(first + 1).at(-1) }
}
