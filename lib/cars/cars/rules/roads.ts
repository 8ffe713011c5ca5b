import type { Travel } from "@/lib/cars/dispatch/schema"
import type { Drive } from "../schema/fleet"
import type { Wish } from "../schema/request"
import type { CarPlan, Stop } from "../schema/trip"
import { onwardFrom, wayThrough } from "./onward"

/** The drive between two places; null when none is known. */
export function driveIn({ travel }: { travel: Travel }, fromId: string | null, toId: string | null): Drive | null {
  const from = travel.places.indexOf(fromId ?? "")
  const to = travel.places.indexOf(toId ?? "")
  const minutes = travel.minutes[from]?.[to] ?? null
  return minutes === null ? null : { minutes, metres: travel.metres[from]?.[to] ?? 0 }
}

/** The drives from the base through these stops and back to the base. */
export function drivesOf(plan: CarPlan, stops: readonly { placeId: string }[]): (Drive | null)[] {
  const way = [plan.rule.baseId, ...stops.map(({ placeId }) => placeId), plan.rule.baseId]
  return way.slice(1).map((toId, at) => driveIn(plan, way[at] ?? null, toId))
}

export const metresOf = (plan: CarPlan, stops: readonly Stop[]): number =>
  drivesOf(plan, wayThrough(plan, stops)).reduce((sum, drive) => sum + (drive?.metres ?? 0), 0)

/** The minutes for which the car drives along with its riders after this stop. It does not wait meanwhile. */
export function minutesAlong(roads: { travel: Travel }, request: Wish, stop: Stop): number {
  const onward = onwardFrom(request, stop)
  return onward.reduce((sum, toId, at) => sum + (driveIn(roads, onward[at - 1] ?? stop.placeId, toId)?.minutes ?? 0), 0)
}

export const placeName = (plan: Pick<CarPlan, "places">, placeId: string | null): string =>
  plan.places.find(({ id }) => id === placeId)?.name ?? ""
