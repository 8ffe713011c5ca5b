import { CARS } from "./lists/cars"
import { FOLLOW_UP } from "./lists/follow-up"
import { SEAT_HISTORY } from "./lists/seat-history"
import { TASK_TEMPLATES } from "./lists/task-templates"
import { VETERANS } from "./lists/veterans"

/**
 * Every declared list, with a clean table of it: a heading and a cell for each field, and one column that no field has. `pick(n)` is a
 * seeded number below n. `stored` is what a reading would write, in a form that can be compared.
 */
export const DECLARED = [...FOLLOW_UP, ...CARS, ...VETERANS, ...SEAT_HISTORY, ...TASK_TEMPLATES]
