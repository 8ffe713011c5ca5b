import { rowSteps as carAccounts } from "@/lib/cars/car-accounts/store/steps"
import { rowSteps as cars } from "@/lib/cars/cars/store/steps"
import type { ByNoun } from "@/lib/core/contracts/noun"
import { rowSteps as leave } from "@/lib/core/leave/store/steps"
import { rowSteps as people } from "@/lib/core/people/store/steps"
import type { RowSteps } from "@/lib/core/undo-steps/store/turn"
import { rowSteps as venues } from "@/lib/core/venues/store/steps"
import { rowSteps as absenceRules } from "@/lib/day/absence-rules/store/import"
import { rowSteps as replies } from "@/lib/deputies/replies/store/steps"
import { rowSteps as suggestions } from "@/lib/deputies/suggestions/store/import"
import { rowSteps as followUp } from "@/lib/follow-up/follow-up/store/steps"
import { rowSteps as buses } from "@/lib/logistics/buses/store/steps"
import { rowSteps as lodging } from "@/lib/logistics/lodging/store/steps"
import { rowSteps as meals } from "@/lib/logistics/meals/store/steps"
import { rowSteps as bookings } from "@/lib/schedule/bookings/store/steps"
import { rowSteps as seating } from "@/lib/seating/store/history-steps"
import { rowSteps as shifts } from "@/lib/session/shifts/store/steps"
import { rowSteps as tasks } from "@/lib/session/tasks/store/template-steps"
import { rowSteps as units } from "@/lib/session/unit-receipts/store/steps"
import { rowSteps as veterans } from "@/lib/veterans/store/steps"
import { rowSteps as terms } from "@/lib/workflows/terms/store/steps"
import { rowSteps as unitTable } from "@/lib/workflows/unit-table/store/steps"

/** The nouns whose undo steps are the rows that they changed. Steps store the area of their rules. */
export const ROW_STEPS: ByNoun<RowSteps> = {
  people,
  venues,
  seating,
  leave,
  bookings,
  tasks,
  shifts,
  "absence-rules": absenceRules,
  units,
  cars,
  "car-accounts": carAccounts,
  veterans,
  lodging,
  buses,
  meals,
  "follow-up": followUp,
  suggestions,
  replies,
  "unit-table": unitTable,
  terms,
}
