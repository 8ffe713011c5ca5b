import { FOLLOW_UP } from "./lists/follow-up"
import { PEOPLE } from "./lists/people"

/**
 * Every declared list, with a clean table of it: a heading and a cell for each field, and one column that no field has. `pick(n)` is a
 * seeded number below n. `stored` is what a reading would write, in a form that can be compared.
 */
export const DECLARED = [...FOLLOW_UP, ...PEOPLE]
