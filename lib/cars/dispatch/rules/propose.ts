import type { DispatchPlan, DispatchProblem, Proposal } from "../schema"
import { waysOut } from "./ways-out"

/** A proposal has ways out for this many unserved requests. Those of the others are asked for one by one. */
const MOST_WITH_WAYS_OUT = 20

export function withWaysOut(problem: DispatchProblem, plan: DispatchPlan): Proposal {
  const planned = { ...problem, previous: plan.trips }
  const open = plan.unserved.filter(({ reason }) => reason.code !== "duplicate_id").slice(0, MOST_WITH_WAYS_OUT)
  return { ...plan, waysOut: open.map(({ request }) => ({ request, ways: waysOut(planned, request) })) }
}
