import { type Cell, normaliseHeader, textOf } from "@/lib/kernel/sheets/sheet"
import type { WhenReader } from "@/lib/kernel/sheets/time-cells"
import { isName, looksLikePerson } from "../../person-name"
import { isPlace } from "../../places"
import type { SheetContext } from "../by-values"

/** What stands at the head of a row or column of a grid. Texts are as written. */
export type Label = {
  /** 3月2日, 星期一, 3月2日上午. */
  day?: string
  /** 上午 alone. */
  half?: string
  /** 8:30-10:00, or 8:30. */
  clock?: string
  place?: string
  who?: string
  /** Anything else: 重要会议. */
  other?: string
}
export type LabelKind = "when" | "place" | "who" | "other"

const LONGEST_LABEL = 40
/** 8.30 and "1 - 2 PM" are times, 3.2 and 3.12 are days. */
const SURELY_CLOCK = /^\d{1,2}[.．](?:00|15|30|45)(?!\d)|^[\d\s.–-]+[ap]\.?m\b/i

/** A day, a part of the day or a time; null for anything else. */
export function whenLabel(cell: Cell | undefined, read: WhenReader): Label | null {
  const text = textOf(cell).trim()
  if (text === "" || text.length > LONGEST_LABEL || /^\d{1,4}$/.test(text)) return null
  const written = SURELY_CLOCK.test(text) ? read(text, "clock") : (read(text, "day") ?? read(text, "clock"))
  if (!written || written.allDay) return null
  if (written.spans.length > 0) return { clock: text }
  if (written.days.length > 0 || written.weekday !== null) return { day: text }
  return written.half === null ? null : { half: text }
}

const ABOUT_PLACES = /会议室|会场|地点|场地|场所|房间|\brooms?\b|\bplace\b/i
const ABOUT_PEOPLE = /姓名|领导|人员|参加|部门|科室|单位|代表团|\bnames?\b|\bpeople\b/i
const POSTS =
  /(?:主任|书记|局长|[县市区镇乡部科处院组团队]长|主席|委员|经理|同志|科|处|部|局|委|办|办公室|组|团|支部|队|股|站)$/u

/** What the labels of one axis are. `corner`: what stands where rows and columns meet (时间\会议室). */
export function kindOfLabels(labels: readonly string[], corner: string, { isRoom }: SheetContext): LabelKind {
  if (labels.length > 0 && labels.filter(isRoom).length * 2 >= labels.length) return "place"
  const most = (is: (text: string) => boolean): boolean => labels.filter(is).length * 3 >= labels.length * 2
  const places = ABOUT_PLACES.test(corner)
  const people = ABOUT_PEOPLE.test(corner)
  if (places !== people) return places ? "place" : "who"
  if (most((text) => isPlace(text) && !/^(?:综合)?办公室$/.test(text))) return "place"
  // Any short heading has the shape of a name.
  if (labels.filter((text) => looksLikePerson(text) || POSTS.test(normaliseHeader(text))).length * 2 < labels.length)
    return "other"
  return most((text) => isName(text.replace(/\s/g, "")) || POSTS.test(normaliseHeader(text))) ? "who" : "other"
}

/** Whether labels that are written like names are people for sure. In Latin letters, only the list or the corner can say so. */
export const namesPeople = (labels: readonly string[], corner: string, context: SheetContext): boolean =>
  ABOUT_PEOPLE.test(corner) || labels.some((text) => /\p{sc=Han}/u.test(text) || context.namesPeople(text))

/** One label of what several levels say: 3月2日 above 上午, 3月2日 beside 8:30. */
export function together(labels: readonly (Label | null)[]): Label {
  const all: Label = {}
  for (const label of labels)
    for (const [key, text] of Object.entries(label ?? {}) as [keyof Label, string | undefined][]) {
      // 星期一 and 3月2日 are one day.
      const before = all[key]
      if (text === undefined) continue
      // A start and an end in columns of their own are one time.
      const between = key === "clock" ? "-" : " "
      all[key] = before === undefined || before === text ? text : before + between + text
    }
  return all
}
