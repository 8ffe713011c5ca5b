import { type Effort, planDay } from "@/lib/cars/dispatch/rules/plan"
import { withWaysOut } from "@/lib/cars/dispatch/rules/propose"
import type { DispatchProblem, Proposal } from "@/lib/cars/dispatch/schema"

/** Plans the day in one go, and finds the ways out for what it cannot serve. */
export const propose = (problem: DispatchProblem, effort?: Effort): Proposal =>
  withWaysOut(problem, planDay(problem, effort))
