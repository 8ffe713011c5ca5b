import { personalCopy as carAccounts } from "@/lib/cars/car-accounts/queries/personal-copy"
import { personalCopy as cars } from "@/lib/cars/cars/queries/personal-copy"
import { personalCopy as accounts } from "@/lib/core/accounts/queries/personal-copy"
import { personalCopy as channels } from "@/lib/core/channels/queries/personal-copy"
import type { ByNoun } from "@/lib/core/contracts/noun"
import type { PersonalCopy } from "@/lib/core/contracts/personal-copy"
import { personalCopy as directory } from "@/lib/core/directory/queries/personal-copy"
import { personalCopy as guestList } from "@/lib/core/guest-list/queries/personal-copy"
import { personalCopy as holds } from "@/lib/core/holds/queries/personal-copy"
import { personalCopy as meetings } from "@/lib/core/meetings/queries/personal-copy"
import { personalCopy as notices } from "@/lib/core/notices/queries/personal-copy"
import { personalCopy as people } from "@/lib/core/people/queries/personal-copy"
import { personalCopy as presence } from "@/lib/core/presence/queries/personal-copy"
import { personalCopy as rank } from "@/lib/core/rank/queries/personal-copy"
import { personalCopy as absenceRules } from "@/lib/day/absence-rules/queries/personal-copy"
import { personalCopy as attendance } from "@/lib/day/attendance/queries/personal-copy"
import { personalCopy as duty } from "@/lib/day/duty/queries/personal-copy"
import { personalCopy as incidents } from "@/lib/day/incidents/queries/personal-copy"
import { personalCopy as materials } from "@/lib/day/materials/queries/personal-copy"
import { personalCopy as votes } from "@/lib/day/votes/queries/personal-copy"
import { personalCopy as suggestions } from "@/lib/deputies/suggestions/queries/personal-copy"
import { personalCopy as followUp } from "@/lib/follow-up/follow-up/queries/personal-copy"
import { personalCopy as neighbours } from "@/lib/integration/neighbours/queries/personal-copy"
import { personalCopy as buses } from "@/lib/logistics/buses/queries/personal-copy"
import { personalCopy as costs } from "@/lib/logistics/costs/queries/personal-copy"
import { personalCopy as lodging } from "@/lib/logistics/lodging/queries/personal-copy"
import { personalCopy as meals } from "@/lib/logistics/meals/queries/personal-copy"
import { personalCopy as visits } from "@/lib/logistics/visits/queries/personal-copy"
import { personalCopy as bookings } from "@/lib/schedule/bookings/queries/personal-copy"
import { personalCopy as seating } from "@/lib/seating/queries/personal-copy"
import { personalCopy as invitations } from "@/lib/session/invitations/queries/personal-copy"
import { personalCopy as itineraries } from "@/lib/session/itineraries/queries/personal-copy"
import { personalCopy as shifts } from "@/lib/session/shifts/queries/personal-copy"
import { personalCopy as tasks } from "@/lib/session/tasks/queries/personal-copy"
import { personalCopy as units } from "@/lib/session/unit-receipts/queries/personal-copy"
import { personalCopy as veterans } from "@/lib/veterans/queries/personal-copy"

/** A noun's lines in a person's copy of their data, where what its tables declare is not enough. */
export const PERSONAL_COPIES: ByNoun<PersonalCopy> = {
  holds,
  people,
  accounts,
  rank,
  directory,
  meetings,
  presence,
  seating,
  channels,
  notices,
  "guest-list": guestList,
  bookings,
  neighbours,
  itineraries,
  tasks,
  shifts,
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
  visits,
  "follow-up": followUp,
  suggestions,
}
