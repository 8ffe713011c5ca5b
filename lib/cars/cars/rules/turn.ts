import type { Refusal } from "@/lib/kernel/outcome"
import type { CarRequest } from "../schema/request"
import { type CarPlan, NO_CHANGE } from "../schema/trip"
import { ruleWantsApproval } from "./approval"
import { loadRefusal } from "./judge"
import { placesOf } from "./onward"
import { legsDriven } from "./progress"
import { changedLegs, changesBooks, isSameJourney } from "./refit"
import { isLive, seatsOf, tripOf, tripsWith, whoOf } from "./rides"

/**
 * Why a request cannot become what an undo or a redo has made of it; null when it can. `plan` is read after the turn, and `tripIds` are
 * the trips that were turned with it. Any other trip stays as it is, so it must still suit the request.
 */
export function turnRefusal(
  plan: CarPlan,
  tripIds: readonly string[],
  before: CarRequest | undefined,
  after: CarRequest,
): Refusal | null {
  const who = whoOf(after)
  const places = plan.places.filter(({ id }) => placesOf(after).includes(id))
  const isNew = !before || !isLive(before) || !isSameJourney(plan, before, after)
  if (isNew && after.state === "APPROVED" && after.approvedByName === "" && ruleWantsApproval(plan.rule, places))
    return { code: "car_request_unapproved", who }
  if (!before) return null
  const serving = tripsWith(plan.trips, after.id)
  const others = serving.filter(({ id }) => !tripIds.includes(id))
  // More riders need no other trip, as long as they find seats.
  const moved = changedLegs({ ...before, riderIds: after.riderIds, groupCount: after.groupCount }, after)
    .map((leg) => tripOf(others, { requestId: after.id, leg })?.state)
    .filter(Boolean)
  const staying = { ...plan, trips: others }
  const endsDriven = isLive(before) && !isLive(after) && legsDriven(staying, after.id).length > 0
  if (moved.some((state) => state !== "PLANNED") || endsDriven || changesBooks(staying, before, after))
    return { code: "car_request_driven" }
  const losesGround = !isLive(after) || (before.approvedByName !== "" && after.approvedByName === "")
  if (moved.length > 0 || (losesGround && others.some(({ state }) => state === "PLANNED")))
    return { code: "car_request_moved_on" }
  if (seatsOf(after) <= seatsOf(before)) return null
  const overloads = serving.map((trip) => {
    const vehicle = plan.vehicles.find(({ id }) => id === trip.vehicleId)
    return vehicle && loadRefusal(plan, NO_CHANGE, trip, vehicle)
  })
  return overloads.find(Boolean) ?? null
}
