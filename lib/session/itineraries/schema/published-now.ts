import type { PersonNow } from "@/lib/core/contracts/person-lines"
import type { ItineraryEntry, PlanSnapshot } from "../schema"

/** What a personal page has read, for nouns whose lines look into the published plan. */
export type PublishedNow = Omit<PersonNow, "plan" | "meetings"> & {
  readonly plan: PlanSnapshot | null
  readonly meetings: readonly ItineraryEntry[]
}
