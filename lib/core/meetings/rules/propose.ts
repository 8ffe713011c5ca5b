import type { MeetingPlan } from "../schema"
import { kindRules } from "../schema/kinds"

/** People walk about at these. */
const ON_FOOT = /\b(?:tour|site visit|excursion|buffet)\b|参观|观摩|自助/i
/** The word ends the name of the occasion: "Welcome reception" is one, and "The reception of Homer" is not. */
const INFORMAL =
  /\b(?:breakfast|brunch|lunch|coffee|tea|refreshments|break|reception|drinks|networking|registration)(?:$| ?[,:(/&+]| (?:[-–—]|and|with|in|at) )|(?:[早午中]餐|茶歇|休息|酒会|报到|签到)(?:$|[：（(、及与和])/i
const FORMAL_MEAL = /\b(?:dinner|banquet)\b|宴/i
/** Nobody needs a seat for a shorter meal. */
const SEATED_MEAL_MINUTES = 45

/** Whether a new session probably has free seating. The user can correct this, and only the stored value counts. */
export function proposeFreeSeating({
  title,
  kind,
  from,
  to,
}: Pick<MeetingPlan, "title" | "kind" | "from" | "to">): boolean {
  const { seated, meal } = kindRules(kind)
  const isSnack = meal === "isMeal" && from !== null && to !== null && to - from < SEATED_MEAL_MINUTES
  return (
    !seated ||
    ["RECEPTION", "WORKSHOP"].includes(kind) ||
    isSnack ||
    ON_FOOT.test(title) ||
    (INFORMAL.test(title) && !FORMAL_MEAL.test(title))
  )
}

const OPENING_IN_CHINESE = /开幕(?:式|会|大会|典礼|致辞)?(?:$|[ ）):：（(、，暨及与和])/
const PREPARATION = /彩排|预演|演练|筹备/
const OPENING_IN_ENGLISH =
  /^(?:welcome (?:and|&) |official |conference )?opening(?: (?:plenary|ceremony|keynote|session|remarks|address)){0,3}(?:$| ?[,:(]| (?:and|&|[-–—]) )/i
const FIRST_PLENARY = /第[一1]次[全大]/

/** Whether a new session probably opens its event. The user can correct this, and only the stored value counts. */
export const proposeOpensEvent = ({ title, kind }: Pick<MeetingPlan, "title" | "kind">): boolean =>
  !["REGISTRATION", "PREPARATORY"].includes(kind) &&
  ((OPENING_IN_CHINESE.test(title) && !PREPARATION.test(title)) ||
    OPENING_IN_ENGLISH.test(title) ||
    (kind === "PLENARY" && FIRST_PLENARY.test(title)))
