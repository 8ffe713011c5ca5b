import { LEADER_TITLES, type LeaderTitle } from "../schema"

/** One post of several, as what it is of and what it is: 县人大常委会 and 副主任. */
const POST =
  /^(.*?)(党组副?书记|党组成员|第一副主任|常务副主任|副?主任委员|副?主任|副?秘书长|副?书记|副?主席|委员|成员|.长)$/
/** The place before a People's Congress, and what follows its name: 青川县, and 办公室. */
const CONGRESS = /^(.*?)(?:第.{1,4}届)?(?:(?:人大|人民代表大会)(?:常委会|常务委员会)?|常委会)(.*)$/
const ITSELF = /^(机关|领导|领导班子|党组|主任会议)?$/
const ITS_OFFICE = /^(机关)?办(公[室厅])?$/

/** What a unit is to the office: its standing committee, that committee's general office, or something else. */
export type UnitPart = "committee" | "office" | "other"

/** The place whose congress a name speaks of: 青川县 in 青川县人大常委会办公室. "" when it names none. */
export const placeOf = (name: string): string => CONGRESS.exec(name)?.[1] ?? ""

/** 县 and 广元市青川县 can both mean 青川县. */
const isSamePlace = (a: string, b: string): boolean => a.endsWith(b) || b.endsWith(a)

const partWithin = (rest: string): UnitPart =>
  ITSELF.test(rest) ? "committee" : ITS_OFFICE.test(rest) ? "office" : "other"

/** `within`: what a unit belongs to that names no congress, such as a bare 办公室. */
export function unitPartOf(unit: string, place: string, within: UnitPart): UnitPart {
  const [, named, rest] = CONGRESS.exec(unit) ?? []
  if (named !== undefined && rest !== undefined) return isSamePlace(named, place) ? partWithin(rest) : "other"
  return unit === "" ? within : within === "other" ? "other" : partWithin(unit)
}

function titleOf(post: string, part: UnitPart): LeaderTitle | null {
  if (part === "office") return post === "主任" ? "officeHead" : null
  if (part === "other") return null
  if (post === "主任") return "chair"
  if (post === "秘书长") return "secretary"
  if (post === "副主任") return "vice"
  return /^(第一|常务)副主任$/.test(post) ? "firstVice" : null
}

export const highestTitle = (titles: readonly (LeaderTitle | null)[]): LeaderTitle | null =>
  LEADER_TITLES.find((title) => titles.includes(title)) ?? null

/**
 * The highest title in a text such as 县人大常委会党组副书记、副主任. A post without a unit of its own is of the unit that was named
 * before it, and at first of `unit`.
 */
export function titleIn(text: string, unit: UnitPart, place: string): LeaderTitle | null {
  const posts = text
    .normalize("NFKC")
    .replace(/\([^()]*\)/g, "")
    .split(/[、,;/\s]|兼任?/)
  const titles: (LeaderTitle | null)[] = []
  let part = unit
  for (const written of posts) {
    const [, named = "", post = ""] = POST.exec(written) ?? []
    part = unitPartOf(named, place, part)
    titles.push(titleOf(post, part))
  }
  return highestTitle(titles)
}

/** Whether a 副主任 with these posts comes before the others. */
export const leadsPartyGroup = (text: string): boolean => /(^|[、，,\s]|人大|常委会)党组副?书记/.test(text)
