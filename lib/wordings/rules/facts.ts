import type { EventPart } from "@/lib/findings/rules/details"
import { clockText } from "@/lib/kernel/day-minutes"
import { fromMinutes } from "@/lib/kernel/interval"
import { nearestDay, realDay, weekdayOf } from "@/lib/kernel/when/days"
import { dayOf, minuteOfDay } from "@/lib/kernel/zoned"
import type { PlanPart } from "@/lib/meetings/checks"
import { NUMERAL, numberedMeetings, numeralValue } from "@/lib/meetings/rules/ordinal"
import type { MeetingPlan } from "@/lib/meetings/schema"
import { isPlenary } from "@/lib/meetings/schema/kinds"
import { folded } from "@/lib/names/rules/folded"
import { splitAnnotation } from "@/lib/names/rules/normalise"
import type { CheckedText } from "../schema"
import type { TextSlip } from "./names"

export type TextGround = CheckedText & PlanPart & EventPart & { readonly meeting: MeetingPlan | undefined }

const SESSION = new RegExp(
  `(?:第?(?<term>${NUMERAL})届)?(?<body>人民代表大会|人大|大会)(?<committee>常务委员会|常委会)?第?(?<session>${NUMERAL})次会议`,
  "gu",
)
const DATE = new RegExp(`(?:(?<year>\\d{4})年)?(?<month>${NUMERAL})月(?<date>${NUMERAL})[日号]`, "gu")
const CLOCK =
  /(?<!\d)(?<half>上午|下午|晚上|中午)?(?<hour>\d{1,2})(?:[:：](?<digits>\d\d)|[时点](?:(?<minute>\d{1,2})分?|(?<thirty>半))?)/u
/** A sentence that speaks of another time than the meeting's own. */
const OTHER_TIME = /明天|明日|后天|昨天|下次|上次|会后|随后|接着|紧接|将|已|原定|经[^经]{0,16}通过|根据|按照/u

const sentencesOf = (text: string) =>
  [...text.matchAll(/[^。；！\n]+/gu)].map(({ 0: words, index }) => ({ words, at: index }))
const LEVEL = /[国省市州县区旗镇乡]/u

/** 届 and 次 of the event's own body that are not the event's. Other levels, and sessions that are looked back on, are left alone. */
function sessionSlips({ text, event: { title } }: TextGround): TextSlip[] {
  const [own] = title.matchAll(SESSION)
  if (!own?.groups) return []
  const { term = "", session = "", committee } = own.groups
  return [...text.matchAll(SESSION)].flatMap(({ 0: wrong, index: at, groups = {} }) => {
    const level = text.charAt(at - 1)
    const other =
      Boolean(groups.committee) !== Boolean(committee) || (LEVEL.test(level) && level !== title.charAt(own.index - 1))
    if (
      other ||
      /^(以来|闭会以来|闭会后|期间|上|通过|批准|确定|精神|代表建议|议案)/u.test(
        text.slice(at + wrong.length, at + wrong.length + 4),
      )
    )
      return []
    const put = (words: string, given: string | undefined, wanted: string, unit: string) =>
      given && wanted && numeralValue(given) !== numeralValue(wanted)
        ? words.replace(given + unit, wanted + unit)
        : words
    const right = put(put(wrong, groups.term, term, "届"), groups.session, session, "次")
    return right === wrong ? [] : { at, wrong, right }
  })
}

/** Wrong ordinals of the session, and of the meeting where a text names it as the present one (handbook check 19). */
export function ordinalSlips(ground: TextGround): TextSlip[] {
  const [own] = numberedMeetings(ground.meeting?.title ?? "")
  const isPresent = (words: string): boolean =>
    /现在|今天|本次|主持词|通知|定于|到此/u.test(words) && !OTHER_TIME.test(words) && !/今天[下晚]/u.test(words)
  const present = sentencesOf(ground.text).filter(
    ({ words }) => own && (ground.kind === "banner" || (ground.kind !== "agenda" && isPresent(words))),
  )
  const ofMeeting = present.flatMap((sentence) => {
    const named = numberedMeetings(sentence.words).filter(({ series }) => series === own?.series)
    return named.some(({ number }) => number === own?.number)
      ? []
      : named.map(({ at, words }) => ({ at: sentence.at + at, wrong: words, right: own?.words ?? "" }))
  })
  return [...sessionSlips(ground), ...ofMeeting]
}

const datesIn = (text: string, near: string) =>
  [...text.matchAll(DATE)].map(({ 0: words, index: at, groups: { year, month = "", date = "" } = {} }) => {
    const parts = [numeralValue(month), numeralValue(date)] as const
    return { words, at, day: year ? realDay(Number(year), ...parts) : nearestDay(...parts, near) }
  })

/** The parts of a text that say when or where its own meeting is: 定于…, 时间：…, 地点：…. */
function announcements({ text, kind, meeting, plan }: TextGround) {
  if (kind === "agenda" || (kind === "sent" && !meeting)) return []
  if (kind === "banner") return [{ words: text, at: 0 }]
  return sentencesOf(text).flatMap(({ words, at }) => {
    const found = /(?<!原)定于|改为|调整为|今天是|(?<=^|[\s、.，）]|会议)(?:时间|地点)[:：]/u.exec(words)
    const titleOf = ({ title }: MeetingPlan) => splitAnnotation(title).name
    const aboutOther = () =>
      meeting && !words.includes(titleOf(meeting)) && plan.meetings.some((other) => words.includes(titleOf(other)))
    const wording =
      found &&
      words
        .slice(found.index)
        .replace(/[^，]+/gu, (part) => (/报到|入场|回执|截止/u.test(part) ? " ".repeat(part.length) : part))
    return found && wording && !aboutOther() ? { words: wording, at: at + found.index } : []
  })
}

/** Announced days that are not the meeting's, or lie outside the event (checks 18, 91). */
export function dateSlips(ground: TextGround): TextSlip[] {
  const { meeting, event } = ground
  const own = meeting?.from ? dayOf(fromMinutes(meeting.from), event.zone) : null
  const [year, month, date] = (own ?? event.startsOn).split("-").map(Number)
  return announcements(ground).flatMap((part) => {
    const [first] = datesIn(part.words, event.startsOn)
    if (!first || (own ? first.day === own : first.day && event.startsOn <= first.day && first.day <= event.endsOn))
      return []
    return {
      at: part.at + first.at,
      wrong: first.words,
      right: `${first.words.includes("年") ? `${year}年` : ""}${month}月${date}日`,
    }
  })
}

/** Weekdays that are not those of the dates before them (check 14). Where the date itself is wrong, that is the cause. */
export function weekdaySlips(ground: TextGround): TextSlip[] {
  const wrongDates = new Set(dateSlips(ground).map(({ at }) => at))
  return datesIn(ground.text, ground.event.startsOn).flatMap(({ words, at, day }) => {
    const end = at + words.length
    const [, between = "", word = "", given] =
      /^([（(，\s]{0,2})(星期|周)([一二三四五六日天])/u.exec(ground.text.slice(end, end + 6)) ?? []
    const right = day && "日一二三四五六".charAt(weekdayOf(day))
    return given && right && given.replace("天", "日") !== right && !wrongDates.has(at)
      ? { at: end + between.length, wrong: word + given, right: word + right }
      : []
  })
}

/** Announced times that are not the meeting's start. */
export function timeSlips(ground: TextGround): TextSlip[] {
  if (!ground.meeting?.from) return []
  const start = minuteOfDay(fromMinutes(ground.meeting.from), ground.event.zone)
  return announcements(ground).flatMap(({ words, at }) => {
    const found = CLOCK.exec(words)
    if (!found?.groups) return []
    const { half, hour, digits, minute, thirty } = found.groups
    const given = Number(hour) * 60 + (thirty ? 30 : Number(digits ?? minute ?? 0))
    const meant =
      half === "上午" || given >= 720
        ? [given]
        : half === "下午" || half === "晚上"
          ? [given + 720]
          : [given, given + 720]
    return meant.includes(start) ? [] : { at: at + found.index, wrong: found[0], right: clockText(start) }
  })
}

/** Announced rooms that are another of the office's than the meeting's. */
export function placeSlips(ground: TextGround): TextSlip[] {
  const { rooms } = ground.plan
  const own = rooms.find(({ id }) => id === ground.meeting?.roomId)
  if (!own) return []
  return announcements(ground).flatMap(({ words, at }) => {
    const named = rooms.flatMap((room) =>
      [room.venueName + room.name, room.name].filter((name) => words.includes(name)).map((name) => ({ room, name })),
    )
    const [best] = named.sort(
      (a, b) => b.name.length - a.name.length || Number(b.room === own) - Number(a.room === own),
    )
    return best && best.room !== own
      ? {
          at: at + words.indexOf(best.name),
          wrong: best.name,
          right: best.name === best.room.name ? own.name : own.venueName + own.name,
        }
      : []
  })
}

/** A banner that names neither the event nor its meeting letter by letter (§5.4). */
export function bannerSlips(ground: TextGround): TextSlip[] {
  const { kind, text, event, meeting } = ground
  if (kind !== "banner" || ordinalSlips(ground).length > 0) return []
  const own = meeting && !isPlenary(meeting) ? [splitAnnotation(meeting.title).name] : []
  return [event.title, event.shortTitle, ...own].some((title) => folded(text).includes(folded(title)))
    ? []
    : [{ at: 0, wrong: text, right: event.title }]
}

/** Places left open for a name or a date. Those for figures that are only known on the day are meant to be open. */
export const blankSlips = ({ text }: TextGround): TextSlip[] =>
  [...text.matchAll(/(?<![×Xx_A-Za-z])[×Xx_]{2,12}(?![×Xx_A-Za-z人名票张])|某某/gu)].map(({ 0: wrong, index: at }) => ({
    at,
    wrong,
    right: "",
  }))
