import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { splitAnnotation } from "@/lib/core/names/rules/normalise"
import { oncePer } from "@/lib/kernel/recent"
import type { TextContext } from "./text-context"

/** Words of a text, and where they stand in it. */
export type Passage = { readonly words: string; readonly at: number }

export const sentencesOf = (text: string): Passage[] =>
  [...text.matchAll(/[^。；！\r\n]+/gu)].map(({ 0: words, index }) => ({ words, at: index }))

const WHAT = "(?:时\\s*间|日\\s*期|地\\s*[点址]|会\\s*场)"
/** 时间：, 【地点】, 会议时间和地点, or such a heading alone. 报到时间 is another time. */
const LABEL = `(?<=^|[\\s、.．，）)【\\[]|(?:会议|开会|召开|举行)的?)${WHAT}(?:[、和及与]?${WHAT})?(?:安排)?(?:\\s*[:：】\\]]+|\\s+|$|为)`
const CUE = new RegExp(`(?<!原)[定订]于|改为|调整为|今天是|(?<label>${LABEL})|(?<plans>[将拟议]于)`, "u")
/** The next item of a list, or a label of its own. */
const HEADING =
  /^\s*(?:[一二三四五六七八九十]+、|[（(][一二三四五六七八九十\d]+[）)]|\d+[、．]|\d\.(?!\d)|【|[^\d\s:：]{2,8}[:：])/u
/** So many lines after a heading belong to it at most. */
const MOST_LINES = 3

const titleOf = ({ title }: MeetingPlan): string => splitAnnotation(title).name

/** True for words that name another meeting of the plan, and not the text's own. */
export const isAboutOther = (words: string, { meeting, plan }: TextContext): boolean =>
  meeting !== undefined &&
  !words.includes(titleOf(meeting)) &&
  plan.meetings.some((other) => words.includes(titleOf(other)))

/** 将于 and 拟于 are said of anything. They announce the meeting in a notice, and elsewhere only together with its name. */
function announcesMeeting(words: string, { kind, meeting }: TextContext): boolean {
  if (!/召开|举行|开幕|开会/u.test(words) || /下一?次|上次|已于|曾于|通过|会后/u.test(words)) return false
  return (
    kind === "notice" ||
    kind === "sent" ||
    /本次/u.test(words) ||
    (meeting !== undefined && words.includes(titleOf(meeting)))
  )
}

const blank = (words: string): string => " ".repeat(words.length)
const withoutOtherTimes = (words: string): string =>
  words.replace(/[^，]+/gu, (part) => (/报到|入场|签到|回执|截止/u.test(part) ? blank(part) : part))

/** The parts of a text that say when or where its own meeting is: 定于…, 将于…召开, 时间：…, and the lines under such a heading. */
export const announcements = oncePer((context: TextContext): Passage[] => {
  const { text, kind, meeting } = context
  if (kind === "agenda" || (kind === "sent" && !meeting)) return []
  if (kind === "banner") return [{ words: text, at: 0 }]
  const sentences = sentencesOf(text).filter(({ words }) => words.trim() !== "")
  return sentences.flatMap(({ words, at }, index) => {
    const cue = CUE.exec(words)
    if (!cue || isAboutOther(words, context) || (cue.groups?.plans && !announcesMeeting(words, context))) return []
    const end = cue.index + cue[0].length
    if (!cue.groups?.label || words.slice(end).trim() !== "")
      return { words: withoutOtherTimes(words.slice(end)), at: at + end }
    const below = sentences.slice(index + 1, index + 1 + MOST_LINES)
    const next = below.findIndex((line) => HEADING.test(line.words) || CUE.test(line.words))
    const lines = below.slice(0, next < 0 ? MOST_LINES : next).filter((line) => !isAboutOther(line.words, context))
    const start = lines[0]?.at
    if (start === undefined) return []
    // One passage, so that only its first day and its first time count.
    const whole = lines.reduce((rest, line) => rest.padEnd(line.at - start, "；") + withoutOtherTimes(line.words), "")
    return { words: whole, at: start }
  })
})
