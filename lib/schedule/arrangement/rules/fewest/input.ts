import type { ConflictPlan } from "@/lib/schedule/conflicts/schema"
import type { ArrangeWishes } from "../../schema/wishes"

export type FewestInput = {
  /** With whatever is lost. */
  plan: ConflictPlan
  wishes: Pick<ArrangeWishes, "movable" | "days" | "dayFrom" | "dayTo" | "rooms" | "keepOrder" | "keepMeals">
  /** Nothing is put before this minute. */
  notBefore?: number
  /** Meetings that need another room, whatever the time. */
  unfit?: ReadonlySet<string>
  /** Pairs of meetings ("a b") whose conflict may stay. */
  tolerated?: ReadonlySet<string>
}
