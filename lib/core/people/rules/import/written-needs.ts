import { traitsOf } from "@/lib/core/events/rules/assembly"
import type { Kind } from "@/lib/core/imports/schema/list"
import { clauses } from "@/lib/kernel/listed"
import { officeLocale } from "@/lib/kernel/office-profile"
import { FIELDS } from "../../schema/fields"
import { isAboutFood, needsFrom, storedDiet } from "../needs"
import { type readDiet, readNeed } from "./cells"
import { type PeopleContext, readBy } from "./kinds"

/** Columns that may name food or disability as a subject. */
const OTHER_SUBJECT =
  /workshop|session|track|title|topic|abstract|\bbio|interest|specialt|sector|industry|branch|department|address|论坛|工作坊|题目|主题|简介|专业|行业|部门|科室|[地住]址/i
/** "Dinner (vegan option available)" asks who comes. */
const SIGN_UP =
  /(?:\w{1,20} )?(?:dinner|lunch|banquet)\?? ?\((?!diet|allerg)|(?:will|are) you (?:be )?(?:attend|join|com)|您?是否(?:[用就]餐|参加)/
const needsHeading = ({ source }: RegExp): RegExp =>
  new RegExp(`^(?!${SIGN_UP.source}|(?!.*(?:\\byou|您)).*(?:${OTHER_SUBJECT.source})).*(?:${source})`, "i")

export const DIET_HEADING: RegExp = needsHeading(
  /\b(?:diet(?:s|ary)?\b|allerg|intoleran|vegetarian|vegan|halal|kosher|gluten|special meal|(?:meal|food|menu|catering)s? (?:req|restric|pref|need)|(?:food|catering)s? (?:choice|option))|饮食|膳食|忌口|过敏|清真|素食|特殊餐|(?:餐.?|食物)(?:特殊)?(?:要求|需求|禁忌|偏好|习惯|限制|备注)/,
)
export const ACCESS_HEADING: RegExp = needsHeading(
  /\b(?:accessib|mobility|disabilit|wheelchair|access (?:need|req)|(?:any|special|need|require) (?:assistance|adjustments)|(?:ada|special|reasonable) accommodations)|无障碍|行动不便|轮椅/,
)
const ANY_NEED_HEADING =
  /\b(?:special|additional|other|medical) (?:needs?|requirements?)|特[殊别](?:需[求要]|要求|照顾)/i
const FOLLOW_UP = /^if (?:yes|so|other)|please (?:specify|describe|give)|^details|请(?:注明|说明)|^具体/i
const ACCESS =
  /\b(?:hearing (?:loop|aid)|hard of hearing|deaf|sign language|(?:guide|assistance) dog|large print)|无障碍|手语|[听视]障|拐杖/i

const CHINESE_DIETS = new Map([
  ["halal", "清真"],
  ["vegetarian", "素食"],
])

/** Two needs as one text. Beside other words a diet's code is not translated later, so it is written out. */
export function joinNeeds(first: string, second: string): string {
  const locale = officeLocale()
  const isChinese = /\p{sc=Han}/u.test(first + second)
  const [a = "", b = ""] = [first, second].map((need) => (isChinese && CHINESE_DIETS.get(need)) || need)
  if (first === "") return second
  const delimited = (text: string): string => `;${text};`.toLowerCase().replace(/[;；] ?/g, ";")
  return b === "" || delimited(a).includes(delimited(b)) ? first : clauses([a, b], locale)
}

/** A column of needs. A bare "Yes" means nothing without its question, so it is kept with the heading. */
export const needsColumn = (read: typeof readDiet): Kind<string, PeopleContext> => ({
  holds: "any text",
  join: joinNeeds,
  read(at) {
    const { assembly } = at.context
    const kind = readBy("any text", (text, complain) => read(text, complain, assembly))
    if (traitsOf(assembly).followsCongressRules) return kind.read(at)
    if (/^(?:n|false|不需要|不是|无需)$/i.test(at.text)) return ""
    const isYes = /^(?:yes|y|x|true|[✓✔√是有]|需要)$/i.test(at.text)
    return kind.read(isYes ? { ...at, text: `${at.heading.slice(0, 80)} ${at.text}` } : at)
  },
})

function isAboutAccess(text: string): boolean {
  const { wheelchair, nearExit } = needsFrom(text)
  return wheelchair || nearExit || ACCESS.test(text)
}

/** The needs in remarks and extra columns, as written. `follows`: the field of the column before. */
export function needsWrittenIn(cells: readonly { heading: string; text: string; follows?: string | null }[]): {
  diet: string
  accessNeeds: string
} {
  const found = { diet: "", accessNeeds: "" }
  for (const { heading, text, follows } of cells.filter(({ heading }) => !OTHER_SUBJECT.test(heading))) {
    const continued = FOLLOW_UP.test(heading) ? follows : null
    for (const part of text.length > FIELDS.diet.limit ? text.split(/[.。\n]/) : [text]) {
      const need = readNeed(part.replace(/\s+/g, " ").trim(), () => {})
      const isFood = continued === "diet" || isAboutFood(need)
      if (isFood) found.diet = joinNeeds(found.diet, storedDiet(need))
      if (isAboutAccess(need) || (!isFood && (continued === "accessNeeds" || ANY_NEED_HEADING.test(heading))))
        found.accessNeeds = joinNeeds(found.accessNeeds, need)
    }
  }
  return found
}
