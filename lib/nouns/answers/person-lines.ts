import * as buses from "@/lib/buses/queries/person-lines"
import * as carAccounts from "@/lib/car-accounts/queries/person-lines"
import * as cars from "@/lib/cars/queries/person-lines"
import * as deputyRecord from "@/lib/deputy-record/queries/person-lines"
import * as duty from "@/lib/duty/store/person-lines"
import * as followUp from "@/lib/follow-up/queries/person-lines"
import * as itineraries from "@/lib/itineraries/queries/person-lines"
import * as lodging from "@/lib/lodging/store/person-lines"
import * as materials from "@/lib/materials/queries/person-lines"
import * as meals from "@/lib/meals/queries/person-lines"
import * as minutes from "@/lib/minutes/queries/person-lines"
import * as notices from "@/lib/notices/queries/person-lines"
import * as presence from "@/lib/presence/queries/person-lines"
import * as replies from "@/lib/replies/queries/person-lines"
import * as runSheet from "@/lib/run-sheet/queries/person-lines"
import * as suggestions from "@/lib/suggestions/queries/person-lines"
import * as tasks from "@/lib/tasks/queries/person-lines"
import * as veterans from "@/lib/veterans/queries/person-lines"
import * as visits from "@/lib/visits/queries/person-lines"
import * as votes from "@/lib/votes/store/person-lines"
import type { ByNoun } from "../schema"
import type { PersonLines } from "../schema/person-lines"

/** What a noun has to say on a personal page. */
export const PERSON_LINES: ByNoun<PersonLines> = {
  presence,
  notices,
  itineraries,
  tasks,
  votes,
  duty,
  cars,
  "car-accounts": carAccounts,
  veterans,
  materials,
  lodging,
  buses,
  meals,
  visits,
  "follow-up": followUp,
  minutes,
  suggestions,
  replies,
  "deputy-record": deputyRecord,
  "run-sheet": runSheet,
}
