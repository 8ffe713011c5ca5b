import type { LeadTime } from "@/lib/events/rules/lead-time"
import { numberOf } from "@/lib/kernel/chinese-number"
import { clockText, DAY } from "@/lib/kernel/day-minutes"
import { dayAfter, nearestDay, realDay, weekdayOf } from "@/lib/kernel/when/days"
import { dayOf, instantOf, minuteOfDay, type Zone } from "@/lib/kernel/zoned"
import { USUAL_DUE_TIME } from "../schema/choices"
import { leadTimeOf } from "./lead"

const N = "[\\d零〇一二两三四五六七八九十]{1,3}"
const DAY_WORDS = [
  "(?<near>今|明|大后|后)(?:天|日|(?=[早晚]))",
  "(?<week>本|这|下下|下)?个?(?:周|星期|礼拜)(?<weekday>[一二三四五六日天])",
  `(?:(?<year>\\d{4})年)?(?<month>${N})月(?<date>${N})[日号]?`,
  "(?<iso>\\d{4}-\\d{1,2}-\\d{1,2})",
  `(?<only>${N})[日号](?=前|之前|以前|上午|下午|晚|\\s|$)`,
  `(?<ahead>${N})天(?:后|内)`,
].join("|")
const HALF = "(?<half>上午|早上|早晨|凌晨|中午|下午|傍晚|晚上|下班|(?<=[今明])[早晚])"
const CLOCK = `(?<hour>${N})(?::(?<digits>\\d\\d)|[点时](?!意见|要求|建议)钟?(?:(?<part>半|一刻|三刻)|(?<minute>${N})分|(?<bare>\\d\\d))?)`
const WHEN = new RegExp(`(?<![\\d第])(?:(?:${DAY_WORDS}) ?)?(?:${HALF} ?)?(?:${CLOCK})?`, "gu")
const LEAD = new RegExp(
  `(?<stage>[开散]?会议?[前后]) ?(?=半|${N})(?<amount>\\d+(?:\\.\\d+)?|${N})? ?个?(?<andHalf>半)?个?(?<unit>工作日|分钟|小时|天|周)(?:[之以]?内)?`,
  "u",
)

type Parts = Partial<Record<string, string>>
const figure = (text = "0"): number =>
  Number(/^[\d.]+$/.test(text) ? text : (numberOf(text.replace("两", "二")) ?? Number.NaN))

function daysMeant(
  { near, week, weekday, iso, only, ahead, ...written }: Parts,
  today: string,
  hourNow: number,
): (string | null)[] {
  if (near) {
    const days = ["今", "明", "后", "大后"].indexOf(near)
    // In the small hours, tomorrow is often the day that has just begun.
    return (days === 1 && hourNow < 5 ? [0, 1] : [days]).map((more) => dayAfter(today, more))
  }
  if (weekday) {
    const apart = Math.min(6, "一二三四五六日天".indexOf(weekday)) - ((weekdayOf(today) + 6) % 7)
    const weeks = week ? [week.split("下").length - 1] : apart === 0 ? [0, 1] : [Number(apart < 0)]
    return weeks.map((more) => dayAfter(today, apart + 7 * more))
  }
  if (only)
    return [
      Array.from({ length: 62 }, (_, more) => dayAfter(today, more)).find(
        (day) => Number(day.slice(8)) === figure(only),
      ) ?? null,
    ]
  const [year, month, date] = iso?.split("-") ?? [written.year, written.month, written.date]
  if (!month) return [dayAfter(today, figure(ahead) || 0)]
  return [
    year
      ? realDay(Number(year), figure(month), figure(date))
      : nearestDay(figure(month), figure(date), dayAfter(today, 120)),
  ]
}

const ENDS: Parts = {
  上午: "12:00",
  中午: "12:00",
  早: "08:30",
  早上: "08:30",
  早晨: "08:30",
  凌晨: "06:00",
  晚: "21:00",
  晚上: "21:00",
}

function timesMeant({ half = "", hour, digits, part, minute, bare }: Parts): string[] {
  if (!hour) return [ENDS[half] ?? USUAL_DUE_TIME]
  const given = figure(hour)
  const minutes = part ? 15 * (["一刻", "半", "三刻"].indexOf(part) + 1) : figure(digits ?? minute ?? bare)
  if (!(minutes < 60 && given * 60 + minutes <= DAY)) return []
  const late = half.includes("晚") ? given <= 12 : (half === "下午" && given < 12) || (half === "中午" && given < 3)
  // Without 上午 or 下午: nobody works at three at night, but on the eve many do at eight.
  const open = half === "" && !hour.startsWith("0") && given > 0
  const hours =
    late || (open && given < 6) ? [given + 12] : open && !digits && given <= 10 ? [given, given + 12] : [given]
  return hours.map((value) => clockText(value * 60 + minutes))
}

/** `text`: the words as they stand in the line. `instants`: all they can mean; none when there is no such time. */
export type TimeInLine = { readonly text: string; readonly instants: readonly Date[] }

/** The deadlines that a line of Chinese names. Where some end with 前, only those are deadlines. */
export function timesInLine(line: string, now: Date, zone: Zone): TimeInLine[] {
  const found = [...line.matchAll(WHEN)]
    .filter(([text]) => text !== "")
    .map(({ 0: text, index, groups = {} }) => {
      const end = /^(?:之前|以前|前(?![往排台]))/.exec(line.slice(index + text.length))?.[0] ?? ""
      const days = daysMeant(groups, dayOf(now, zone), minuteOfDay(now, zone) / 60)
      return {
        text: text + end,
        instants: days.flatMap((day) => timesMeant(groups).flatMap((time) => instantOf(day ?? "", time, zone) ?? [])),
      }
    })
  const marked = found.filter(({ text }) => text.endsWith("前"))
  return marked.length > 0 ? marked : found
}

const MINUTES_IN: Partial<Record<string, number>> = { 分钟: 1, 小时: 60, 天: DAY, 周: 7 * DAY }

/**
 * The lead time that a line names, such as 会前3个工作日, 开会后10分钟 or 会后半小时, with its words. `lead` is null when there is no such
 * lead time. Null when the line names none.
 */
export function leadInLine(line: string): { text: string; lead: LeadTime | null } | null {
  const found = LEAD.exec(line)
  if (!found) return null
  const { stage: words = "", amount, andHalf, unit = "" } = found.groups as Parts
  const stage = words.endsWith("前") ? "before" : words.startsWith("开") ? "during" : "after"
  const minutes = MINUTES_IN[unit]
  const count = figure(amount) + (andHalf ? 0.5 : 0)
  const lead = leadTimeOf({ stage, amount: count * (minutes ?? 1), unit: minutes ? "minutes" : "days" })
  return { text: found[0], lead }
}
