import type { WorkArea } from "@/lib/core/findings/schema/areas"
import { officeLocale } from "@/lib/kernel/office-profile"

/** Areas as the office's files name them. */
export const AREA_WORDS: Readonly<Record<string, WorkArea>> = {
  通知: "notice",
  人员: "people",
  座次: "seats",
  桌牌: "cards",
  材料: "materials",
  会场: "venue",
  音响设备: "equipment",
  签到: "checkIn",
  主持词: "script",
  后勤: "logistics",
  安全: "security",
}

const ENGLISH_AREA_WORDS: typeof AREA_WORDS = {
  Notice: "notice",
  People: "people",
  Seats: "seats",
  Cards: "cards",
  Papers: "materials",
  Venue: "venue",
  Sound: "equipment",
  "Check-in": "checkIn",
  Script: "script",
  Logistics: "logistics",
  Safety: "security",
}
const ALL_WORDS = Object.entries({ ...AREA_WORDS, ...ENGLISH_AREA_WORDS })

export const areaOfWord = (word: string): WorkArea | undefined =>
  ALL_WORDS.find(([name]) => name.toLowerCase() === word.toLowerCase())?.[1]

/** The areas whose name has these letters in it. */
export const areasCalled = (part: string): WorkArea[] =>
  ALL_WORDS.filter(([name]) => name.toLowerCase().includes(part.toLowerCase())).map(([, area]) => area)

/** The name of an area in the office's language. */
export const wordOfArea = (area: WorkArea): string | undefined =>
  Object.entries({ "zh-CN": AREA_WORDS, en: ENGLISH_AREA_WORDS }[officeLocale()]).find(([, each]) => each === area)?.[0]

const HINTS: readonly (readonly [WorkArea, RegExp])[] = [
  ["cards", /桌牌|桌签|席卡/],
  ["script", /主持词/],
  ["equipment", /音响|话筒|试音|投影|屏幕|表决器/],
  ["checkIn", /签到|报到/],
  ["seats", /座次|排座|座位/],
  ["notice", /通知|回执/],
  ["materials", /材料|文件|报告|选票/],
  ["security", /安全|安保|消防|医/],
  ["venue", /会场|会标|横幅/],
  ["people", /人员|名单|请假/],
  ["cards", /\b(?:place|name|table|tent) ?(?:card|plate)s?\b/i],
  ["script", /\b(?:scripts?|running order|run sheet|speaking notes)\b/i],
  ["equipment", /\b(?:av|sound|mic|microphone|projector|screen|livestream)s?\b/i],
  ["checkIn", /\b(?:badge|lanyard|check-in|sign-in|registration)s?\b/i],
  ["seats", /\b(?:seats?|seating|table plan)\b/i],
  ["notice", /\b(?:invitation|invite|notice|rsvp|reminder)s?\b/i],
  ["materials", /\b(?:paper|handout|slide|agenda|report|minutes|programme)s?\b/i],
  ["security", /\b(?:safety|security|fire|first aid|exits?)\b/i],
  ["venue", /\b(?:venue|room|hall|signage|banner)s?\b/i],
  ["people", /\b(?:guest|attendee|participant|speaker|volunteer)s?\b/i],
]

/** The area that the words of a task suggest. */
export const areaOfTitle = (title: string): WorkArea => HINTS.find(([, words]) => words.test(title))?.[0] ?? "logistics"
