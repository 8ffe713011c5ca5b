import { waiting as absenceRules } from "@/lib/absence-rules/queries/waiting"
import { waiting as archive } from "@/lib/archive/queries/waiting"
import { waiting as bookings } from "@/lib/bookings/queries/waiting"
import { waiting as buses } from "@/lib/buses/queries/waiting"
import { waiting as carAccounts } from "@/lib/car-accounts/queries/waiting"
import { waiting as cars } from "@/lib/cars/queries/waiting"
import { waiting as deputyRecord } from "@/lib/deputy-record/queries/waiting"
import { waiting as directory } from "@/lib/directory/queries/waiting"
import { waiting as duty } from "@/lib/duty/queries/waiting"
import { waiting as followUp } from "@/lib/follow-up/queries/waiting"
import { waiting as lateChange } from "@/lib/late-change/queries/waiting"
import { waiting as lessons } from "@/lib/lessons/store/waiting"
import { waiting as letters } from "@/lib/letters/queries/waiting"
import { waiting as lodging } from "@/lib/lodging/queries/waiting"
import { waiting as materials } from "@/lib/materials/queries/waiting"
import { waiting as meals } from "@/lib/meals/queries/waiting"
import { waiting as minutes } from "@/lib/minutes/queries/waiting"
import { waiting as neighbours } from "@/lib/neighbours/queries/waiting"
import { waiting as notices } from "@/lib/notices/queries/waiting"
import { waiting as polls } from "@/lib/polls/queries/waiting"
import { waiting as publishing } from "@/lib/publishing/queries/waiting"
import { waiting as replies } from "@/lib/replies/queries/waiting"
import { waiting as seating } from "@/lib/seating/queries/waiting"
import { waiting as smallMeetings } from "@/lib/small-meetings/store/waiting"
import { waiting as suggestions } from "@/lib/suggestions/queries/waiting"
import { waiting as tasks } from "@/lib/tasks/queries/waiting"
import { waiting as veterans } from "@/lib/veterans/queries/waiting"
import { waiting as visits } from "@/lib/visits/queries/waiting"
import { waiting as votes } from "@/lib/votes/queries/waiting"
import { waiting as year } from "@/lib/year/queries/waiting"
import type { ByNoun } from "../schema"
import type { Waiting } from "../schema/waiting"

/** What waits for a user: the list on the first screen, and the counts in the menu. */
export const WAITING: ByNoun<Waiting> = {
  directory,
  seating,
  notices,
  bookings,
  neighbours,
  tasks,
  votes,
  "absence-rules": absenceRules,
  letters,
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
  polls,
  "deputy-record": deputyRecord,
  publishing,
  "small-meetings": smallMeetings,
  year,
  lessons,
  archive,
  "late-change": lateChange,
}
