import { ATTENDANCE } from "./lists/attendance"
import { FOLLOW_UP } from "./lists/follow-up"
import { SCHEDULES } from "./lists/schedule"
import { SUGGESTIONS } from "./lists/suggestions"
import { LODGING } from "./lists/lodging"
import { UNIT_RECEIPTS } from "./lists/receipts"
import { MEETING_ROOMS } from "./lists/venues"
import { PEOPLE } from "./lists/people"

/**
 * Every declared list, with a clean table of it: a heading and a cell for each field, and one column that no field has. `pick(n)` is a
 * seeded number below n. `stored` is what a reading would write, in a form that can be compared.
 */
export const DECLARED = [...PEOPLE, ...FOLLOW_UP, ...SUGGESTIONS, ...ATTENDANCE, ...SCHEDULES, ...MEETING_ROOMS, ...LODGING, ...UNIT_RECEIPTS]
