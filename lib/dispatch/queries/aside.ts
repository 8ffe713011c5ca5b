import { runAside } from "@/lib/platform/aside"
import { propose } from "../rules/propose"
import { planTours } from "../rules/tours/plan"
import type { DispatchProblem, Proposal } from "../schema"
import type { TourPlan, TourProblem } from "../schema/tours"

export const proposeInPlace = async (problem: DispatchProblem): Promise<Proposal> => propose(problem)

export const planToursInPlace = async (problem: TourProblem): Promise<TourPlan> => planTours(problem)

/** `propose` in a process beside the web server. It ends when the user leaves. */
export const proposeAside = runAside("lib/dispatch/queries/aside", { proposeInPlace })

/** `planTours` in a process beside the web server. It ends when the user leaves. */
export const planToursAside = runAside("lib/dispatch/queries/aside", { planToursInPlace })
