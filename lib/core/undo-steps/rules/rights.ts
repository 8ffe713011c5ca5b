import { mayEditArea, mayRunEvent } from "@/lib/core/events/policy"
import type { Area, Membership } from "@/lib/core/events/schema"
import type { Actor } from "@/lib/kernel/actor"
import type { PlanArea } from "../schema"

/** The right that the steps of an area need. An edit of a small meeting spans all areas, and notifies people. */
export const rightFor = (area: PlanArea): Area | "run" => (area === "small-meetings" ? "run" : area)

export function mayTurnSteps(actor: Actor, membership: Membership, area: PlanArea): boolean {
  const right = rightFor(area)
  return right === "run" ? mayRunEvent(actor, membership) : mayEditArea(actor, membership, right)
}
