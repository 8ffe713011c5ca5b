import { ATTENDANCE } from "./lists/attendance"
import { CARS } from "./lists/cars"
import { FOLLOW_UP } from "./lists/follow-up"
import { LODGING } from "./lists/lodging"
import { PEOPLE } from "./lists/people"
import { UNIT_RECEIPTS } from "./lists/receipts"
import { SCHEDULES } from "./lists/schedule"
import { SEAT_HISTORY } from "./lists/seat-history"
import { SUGGESTIONS } from "./lists/suggestions"
import { TASK_TEMPLATES } from "./lists/task-templates"
import { MEETING_ROOMS } from "./lists/venues"
import { VETERANS } from "./lists/veterans"

/**
 * Every declared list, with a clean table of it: a heading and a cell for each field, and one column that no field has. `pick(n)` is a
 * seeded number below n. `stored` is what a reading would write, in a form that can be compared.
 */
export const DECLARED = [
  ...PEOPLE,
  ...SCHEDULES,
  ...MEETING_ROOMS,
  ...SEAT_HISTORY,
  ...TASK_TEMPLATES,
  ...UNIT_RECEIPTS,
  ...ATTENDANCE,
  ...LODGING,
  ...CARS,
  ...VETERANS,
  ...SUGGESTIONS,
  ...FOLLOW_UP,
]
