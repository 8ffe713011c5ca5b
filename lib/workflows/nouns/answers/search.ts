import * as carAccounts from "@/lib/cars/car-accounts/queries/search"
import * as cars from "@/lib/cars/cars/queries/search"
import type { ByNoun } from "@/lib/core/contracts/noun"
import type { NounSearch } from "@/lib/core/contracts/search"
import * as directory from "@/lib/core/directory/queries/search"
import * as events from "@/lib/core/events/queries/search"
import * as meetings from "@/lib/core/meetings/queries/search"
import * as people from "@/lib/core/people/queries/search"
import * as venues from "@/lib/core/venues/queries/search"
import * as materials from "@/lib/day/materials/queries/search"
import * as suggestions from "@/lib/deputies/suggestions/queries/search"
import * as followUp from "@/lib/follow-up/follow-up/queries/search"
import * as minutes from "@/lib/follow-up/minutes/queries/search"
import * as lodging from "@/lib/logistics/lodging/queries/search"
import * as visits from "@/lib/logistics/visits/queries/search"
import * as seating from "@/lib/seating/queries/search"
import * as veterans from "@/lib/veterans/queries/search"
import * as archive from "@/lib/workflows/archive/queries/search"
import * as year from "@/lib/workflows/year/queries/search"

/** What the search in the menu finds of each noun. */
export const SEARCHES: ByNoun<NounSearch> = {
  events,
  people,
  venues,
  directory,
  meetings,
  seating,
  cars,
  "car-accounts": carAccounts,
  veterans,
  materials,
  lodging,
  visits,
  "follow-up": followUp,
  minutes,
  suggestions,
  year,
  archive,
}
