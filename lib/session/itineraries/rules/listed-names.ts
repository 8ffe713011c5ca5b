import { displayNames } from "@/lib/core/people/rules/display-names"
import { oncePer } from "@/lib/kernel/recent"
import type { PlanSnapshot } from "../schema"

/** The names of a plan's people by participation id, with what tells namesakes apart. */
export const listedNames = oncePer((plan: PlanSnapshot) => displayNames(plan.people))
