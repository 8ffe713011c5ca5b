import type { PlannedDay } from "@/lib/cars/cars/rules/replan"
import type { Outage } from "@/lib/cars/cars/schema/trip"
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
