import * as archive from "@/lib/archive/queries/search"
import * as carAccounts from "@/lib/car-accounts/queries/search"
import * as cars from "@/lib/cars/queries/search"
import * as directory from "@/lib/directory/queries/search"
import * as events from "@/lib/events/queries/search"
import * as followUp from "@/lib/follow-up/queries/search"
import * as lodging from "@/lib/lodging/queries/search"
import * as materials from "@/lib/materials/queries/search"
import * as meetings from "@/lib/meetings/queries/search"
import * as minutes from "@/lib/minutes/queries/search"
import * as people from "@/lib/people/queries/search"
import * as seating from "@/lib/seating/queries/search"
import * as suggestions from "@/lib/suggestions/queries/search"
import * as venues from "@/lib/venues/queries/search"
import * as veterans from "@/lib/veterans/queries/search"
import * as visits from "@/lib/visits/queries/search"
import * as year from "@/lib/year/queries/search"
import type { ByNoun } from "../schema"
import type { NounSearch } from "../schema/search"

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
