import { personalCopy as absenceRules } from "@/lib/absence-rules/queries/personal-copy"
import { personalCopy as accounts } from "@/lib/accounts/queries/personal-copy"
import { personalCopy as attendance } from "@/lib/attendance/queries/personal-copy"
import { personalCopy as bookings } from "@/lib/bookings/queries/personal-copy"
import { personalCopy as buses } from "@/lib/buses/queries/personal-copy"
import { personalCopy as carAccounts } from "@/lib/car-accounts/queries/personal-copy"
import { personalCopy as cars } from "@/lib/cars/queries/personal-copy"
import { personalCopy as channels } from "@/lib/channels/queries/personal-copy"
import { personalCopy as costs } from "@/lib/costs/queries/personal-copy"
import { personalCopy as directory } from "@/lib/directory/queries/personal-copy"
import { personalCopy as duty } from "@/lib/duty/queries/personal-copy"
import { personalCopy as followUp } from "@/lib/follow-up/queries/personal-copy"
import { personalCopy as incidents } from "@/lib/incidents/queries/personal-copy"
import { personalCopy as invitations } from "@/lib/invitations/queries/personal-copy"
import { personalCopy as itineraries } from "@/lib/itineraries/queries/personal-copy"
import { personalCopy as ledger } from "@/lib/ledger/queries/personal-copy"
import { personalCopy as lodging } from "@/lib/lodging/queries/personal-copy"
import { personalCopy as materials } from "@/lib/materials/queries/personal-copy"
import { personalCopy as meals } from "@/lib/meals/queries/personal-copy"
import { personalCopy as meetings } from "@/lib/meetings/queries/personal-copy"
import { personalCopy as neighbours } from "@/lib/neighbours/queries/personal-copy"
import { personalCopy as notices } from "@/lib/notices/queries/personal-copy"
import { personalCopy as people } from "@/lib/people/queries/personal-copy"
import { personalCopy as presence } from "@/lib/presence/queries/personal-copy"
import { personalCopy as seating } from "@/lib/seating/queries/personal-copy"
import { personalCopy as suggestions } from "@/lib/suggestions/queries/personal-copy"
import { personalCopy as tasks } from "@/lib/tasks/queries/personal-copy"
import { personalCopy as units } from "@/lib/units/queries/personal-copy"
import { personalCopy as veterans } from "@/lib/veterans/queries/personal-copy"
import { personalCopy as votes } from "@/lib/votes/queries/personal-copy"
import type { ByNoun } from "../schema"
import type { PersonalCopy } from "../schema/personal-copy"

/** A noun's lines in a person's copy of their data, where what its tables declare is not enough. */
export const PERSONAL_COPIES: ByNoun<PersonalCopy> = {
  ledger,
  people,
  accounts,
  directory,
  meetings,
  presence,
  seating,
  channels,
  notices,
  bookings,
  neighbours,
  itineraries,
  tasks,
  attendance,
  votes,
  "absence-rules": absenceRules,
  invitations,
  units,
  duty,
  incidents,
  cars,
  "car-accounts": carAccounts,
  veterans,
  materials,
  lodging,
  buses,
  meals,
  costs,
  "follow-up": followUp,
  suggestions,
}
