import { saysAway } from "@/lib/core/names/rules/behind"
import { NUMBERING } from "./words"

/** A line that holds for the people below it. `stated`: how many they are, where it says so. */
export type ListHeading = { field: "groupName" | "category" | "away"; value: string; stated: number | null }

const COUNT = /\s*[（(]?\s*共?\s*(\d{1,4})\s*[人名位]\s*(?:[,，][^()（）]*)?[)）]?\s*[:：]?$/u
const GROUP =
  /^(?:[^\s\d].{1,28}?(?:代表团|工作组|小组|团组)|[^\s\d].{2,28}?[团组]|第[一二三四五六七八九十\d]{1,3}[团组])$/u
const CATEGORY =
  /^(?:(?:列席|旁听|特邀|邀请|出席|工作|会务|服务)(?:人员|代表|嘉宾|人士)|列席|旁听|特邀|来宾|嘉宾|(?:新闻|媒体)?记者|正式代表|attendees|participants|delegates|speakers|guests|observers|staff)$/iu
const TITLE_OF_CATEGORY = /^[^和及与、]*?((?:列席|旁听|特邀|工作)人员)$/u

/**
 * 一、城关镇代表团（25人）, 东山镇（12名）, 列席人员名单, 请假人员 on a line of its own. Null for other lines. With a count behind it, any
 * short text is a group.
 */
export function headingOf(line: string): ListHeading | null {
  if (line.length > 60) return null
  const bare = line
    .replace(NUMBERING, "")
    .replace(/[【】]/gu, "")
    .trim()
  const count = COUNT.exec(bare)
  const stated = count ? Number(count[1]) : null
  const whole = bare.slice(0, count?.index).replace(/(?<!\s)\s*[:：]$/u, "")
  const text = whole.replace(/(?<=代表团)(?:代表|成员)?名单$|名单$/u, "")
  const away = text.replace(/(?:人员|代表)$/u, "")
  if (saysAway(away)) return { field: "away", value: away, stated: null }
  const category = CATEGORY.test(text) ? text : TITLE_OF_CATEGORY.exec(text)?.[1]
  if (category) return { field: "category", value: category, stated: null }
  const counted = /[（(]/u.test(count?.[0] ?? "") && /^\p{Script=Han}{2,12}$/u.test(text)
  if (counted && /名单|代表$|成员|人员|委员$|团长|合计|总计/u.test(whole)) return null
  return (GROUP.test(text) && !/[\s:：、]/u.test(text)) || counted ? { field: "groupName", value: text, stated } : null
}

/** What holds below a heading. A group stays within its category, and ends the list of those who are away. */
export function below(above: Readonly<Record<string, string>>, { field, value }: ListHeading): Record<string, string> {
  const { away: _, ...kept } = above
  return { ...(field === "category" ? {} : kept), [field]: value }
}
