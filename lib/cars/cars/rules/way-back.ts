import { type CarPlan, type Hold, OUTAGE } from "../schema/trip"
import { driveIn } from "./roads"

/**
 * The plan with the time that the driver of a failed car needs to get back to the base: from its last stop, or without one as long as
 * they have been out. Only what picks a driver by itself asks this, because the dispatcher may know that they are back sooner.
 */
export function withWaysBack(plan: CarPlan): CarPlan {
  const waysBack = plan.trips.flatMap(({ vehicleId, driverId, from, to, stops }): Hold[] => {
    const failure = plan.holds.find((hold) => hold.cause === OUTAGE && hold.subjectId === vehicleId && hold.from === to)
    const last = stops.at(-1)
    const minutes = last ? (driveIn(plan, last.placeId, plan.rule.baseId)?.minutes ?? 0) : to - from
    return failure && driverId && minutes > 0 ? [{ ...failure, subjectId: driverId, to: to + minutes }] : []
  })
  return { ...plan, holds: [...plan.holds, ...waysBack] }
}
