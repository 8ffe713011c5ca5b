import { waiting as carAccounts } from "@/lib/cars/car-accounts/queries/waiting"
import { waiting as cars } from "@/lib/cars/cars/queries/waiting"
import type { ByNoun } from "@/lib/core/contracts/noun"
import type { Waiting } from "@/lib/core/contracts/waiting"
import { waiting as directory } from "@/lib/core/directory/queries/waiting"
import { waiting as leave } from "@/lib/core/leave/queries/waiting"
import { waiting as notices } from "@/lib/core/notices/queries/waiting"
import { waiting as rank } from "@/lib/core/rank/queries/waiting"
import { waiting as absenceRules } from "@/lib/day/absence-rules/queries/waiting"
import { waiting as attendance } from "@/lib/day/attendance/queries/waiting"
import { waiting as duty } from "@/lib/day/duty/queries/waiting"
import { waiting as materials } from "@/lib/day/materials/queries/waiting"
import { waiting as votes } from "@/lib/day/votes/queries/waiting"
import { waiting as deputyRecord } from "@/lib/deputies/deputy-record/queries/waiting"
import { waiting as polls } from "@/lib/deputies/polls/queries/waiting"
import { waiting as replies } from "@/lib/deputies/replies/queries/waiting"
import { waiting as suggestions } from "@/lib/deputies/suggestions/queries/waiting"
import { waiting as followUp } from "@/lib/follow-up/follow-up/queries/waiting"
import { waiting as minutes } from "@/lib/follow-up/minutes/queries/waiting"
import { waiting as neighbours } from "@/lib/integration/neighbours/queries/waiting"
import { waiting as buses } from "@/lib/logistics/buses/queries/waiting"
import { waiting as lodging } from "@/lib/logistics/lodging/queries/waiting"
import { waiting as meals } from "@/lib/logistics/meals/queries/waiting"
import { waiting as visits } from "@/lib/logistics/visits/queries/waiting"
import { waiting as bookings } from "@/lib/schedule/bookings/queries/waiting"
import { waiting as seating } from "@/lib/seating/queries/waiting"
import { waiting as invitations } from "@/lib/session/invitations/store/waiting"
import { waiting as letters } from "@/lib/session/letters/queries/waiting"
import { waiting as problems } from "@/lib/session/problems/queries/waiting"
import { waiting as shifts } from "@/lib/session/shifts/queries/waiting"
import { waiting as tasks } from "@/lib/session/tasks/queries/waiting"
import { waiting as veterans } from "@/lib/veterans/queries/waiting"
import { waiting as archive } from "@/lib/workflows/archive/queries/waiting"
import { waiting as lateChange, leadingToDesk } from "@/lib/workflows/late-change/queries/waiting"
import { waiting as lessons } from "@/lib/workflows/lessons/store/waiting"
import { waiting as links } from "@/lib/workflows/links/queries/waiting"
import { waiting as publishing } from "@/lib/workflows/publishing/queries/waiting"
import { waiting as registration } from "@/lib/workflows/registration/queries/waiting"
import { waiting as smallMeetings } from "@/lib/workflows/small-meetings/store/waiting"
import { waiting as year } from "@/lib/workflows/year/queries/waiting"

/** What waits for a user: the list on the first screen, and the counts in the menu. */
export const WAITING: ByNoun<Waiting> = {
  rank,
  directory,
  seating,
  notices,
  leave: leadingToDesk(leave),
  bookings,
  neighbours,
  tasks,
  shifts,
  problems,
  attendance,
  votes,
  "absence-rules": absenceRules,
  invitations,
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
  registration,
  "small-meetings": smallMeetings,
  year,
  lessons,
  archive,
  "late-change": lateChange,
  links,
}
