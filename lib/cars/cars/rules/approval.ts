import type { Refusal } from "@/lib/kernel/outcome"
import type { CarSettings, Vehicle } from "../schema/fleet"
import type { CarRequest } from "../schema/request"
import type { CarPlan } from "../schema/trip"
import { placesOf } from "./onward"
import { dayIn, isLive, whoOf } from "./rides"

/** Whether the office's rule wants the approver's word for a request between these places. */
export const ruleWantsApproval = ({ approval }: CarSettings, places: readonly { far: boolean }[]): boolean =>
  approval === "ALL" || (approval === "FAR" && places.some(({ far }) => far))

/** A request is an account's own when it asked for it, or its person rides in it. */
export const isOwnRequest = (
  { askedById, riderIds }: Pick<CarRequest, "askedById" | "riderIds">,
  account: { id: string; personId: string | null } | null,
): boolean => askedById === account?.id || riderIds.some((id) => id === account?.personId)

const isSealed = (plan: Pick<CarPlan, "holidays" | "zone">, minute: number): boolean =>
  plan.holidays.includes(dayIn(plan, minute))

/**
 * Why a request may not be given this vehicle at this time; null when it may. On a holiday only a vehicle on call goes without a
 * reason and an approver. Where the office approves anything, it also approves hiring.
 */
export function approvalLacking(plan: CarPlan, request: CarRequest, vehicle: Vehicle, at: number): Refusal | null {
  const who = whoOf(request)
  if (!isLive(request)) return { code: "car_request_closed", who }
  const isHoliday = isSealed(plan, at)
  const isApproved = request.approvedByName !== ""
  if (isHoliday && !vehicle.onCall && !(isApproved && request.holidayReason !== ""))
    return { code: "car_sealed", who, name: vehicle.name }
  if (isApproved) return null
  const places = plan.places.filter(({ id }) => placesOf(request).includes(id))
  if (request.state === "WAITING" && (!isHoliday || ruleWantsApproval(plan.rule, places)))
    return { code: "car_request_unapproved", who }
  return vehicle.hired && plan.rule.approval !== "NONE" ? { code: "hire_unapproved", who } : null
}
