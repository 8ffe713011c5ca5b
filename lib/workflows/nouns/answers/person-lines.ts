import * as carAccounts from "@/lib/cars/car-accounts/queries/person-lines"
import * as cars from "@/lib/cars/cars/queries/person-lines"
import type { ByNoun } from "@/lib/core/contracts/noun"
import type { PersonLines } from "@/lib/core/contracts/person-lines"
import * as guestList from "@/lib/core/guest-list/queries/person-lines"
import * as notices from "@/lib/core/notices/queries/person-lines"
import * as presence from "@/lib/core/presence/queries/person-lines"
import * as materials from "@/lib/day/materials/queries/person-lines"
import * as runSheet from "@/lib/day/run-sheet/queries/person-lines"
import * as votes from "@/lib/day/votes/store/person-lines"
import * as deputyRecord from "@/lib/deputies/deputy-record/queries/person-lines"
import * as replies from "@/lib/deputies/replies/queries/person-lines"
import * as suggestions from "@/lib/deputies/suggestions/queries/person-lines"
import * as followUp from "@/lib/follow-up/follow-up/queries/person-lines"
import * as minutes from "@/lib/follow-up/minutes/queries/person-lines"
import * as itineraries from "@/lib/session/itineraries/queries/person-lines"
import type { PublishedNow } from "@/lib/session/itineraries/schema/published-now"
import * as problems from "@/lib/session/problems/queries/person-lines"
import * as shifts from "@/lib/session/shifts/queries/person-lines"
import * as unitReceipts from "@/lib/session/unit-receipts/queries/person-lines"
import * as veterans from "@/lib/veterans/queries/person-lines"

/** What a noun has to say on a personal page. */
export const PERSON_LINES: ByNoun<PersonLines<PublishedNow>> = {
  presence,
  notices,
  "guest-list": guestList,
  itineraries,
  shifts,
  problems,
  votes,
  units: unitReceipts,
  cars,
  "car-accounts": carAccounts,
  veterans,
  materials,
  "follow-up": followUp,
  minutes,
  suggestions,
  replies,
  "deputy-record": deputyRecord,
  "run-sheet": runSheet,
}
