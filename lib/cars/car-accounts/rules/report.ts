import { rideChanges, type Seat } from "@/lib/cars/cars/rules/effects"
import type { PlannedDay } from "@/lib/cars/cars/rules/replan"
import type { CarPlan, Draft, Outage } from "@/lib/cars/cars/schema/trip"
import type { OpenReport } from "../schema/driver"

/** The outage that a report asks for: from when it was made, or from the end of a trip that was finished since, to the end of the day. */
export function outageOf({ plan, span }: PlannedDay, { subjectId, at }: OpenReport, reason: string): Outage | null {
  if (subjectId === null) return null
  const finished = plan.holds.filter(
    (hold) =>
      hold.subjectId === subjectId && plan.trips.some(({ id, state }) => id === hold.causeId && state === "DONE"),
  )
  const from = Math.max(span.from, Math.min(at, plan.now), ...finished.map(({ to }) => to))
  return { subjectId, from, to: Math.max(from + 1, span.to - 1), reason: reason.slice(0, 100) }
}

/** The board on which a report is answered. */
export const replanPath = ({ day, nonce }: Pick<OpenReport, "day" | "nonce">): string =>
  `/cars?day=${day}&report=${encodeURIComponent(nonce)}`

/** The reports of an illness or a breakdown whose driver or vehicle gets a further ride by a draft that does not answer them. */
export function reportsAgainst(plan: CarPlan, draft: Draft, reports: readonly OpenReport[]): OpenReport[] {
  const crewOf = (seat: Seat | null): (string | null)[] => (seat ? [seat.vehicleId, seat.driverId] : [])
  const given = rideChanges(plan, draft).flatMap(({ before, after }) =>
    crewOf(after).filter((id) => id !== null && !crewOf(before).includes(id)),
  )
  return reports.filter(({ subjectId }) => given.includes(subjectId) && subjectId !== draft.outage?.subjectId)
}
