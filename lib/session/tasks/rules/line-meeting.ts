import { meetingAnchors } from "@/lib/core/meetings/rules/time-anchors"
import { isAlphabetic } from "@/lib/core/names/rules/latin-names"

type Meeting = Parameters<typeof meetingAnchors>[0][number]
/** A stretch of a line that names a meeting. `isWhole`: by its whole title. */
type Mention = { readonly id: string; readonly at: number; readonly end: number; readonly isWhole: boolean }
type Word = { readonly text: string; readonly at: number; readonly end: number; readonly previous: string }

const FILLER = /^(?:the|a|an|of|on|and|for|to|in|at|with|by|during)$/
const INTRODUCES = /^(?:the|for|at|of|during)$/
const SESSION_NOUN =
  /^(?:session|workshop|keynote|plenary|panel|talk|lecture|seminar|ceremony|tour|lunch|dinner|banquet|gala)$/

function splitWords(text: string): Word[] {
  return [...text.matchAll(/[\p{Script=Latin}\d]+/gu)]
    .map((match, index, all) => ({
      text: match[0].toLowerCase(),
      at: match.index,
      end: match.index + match[0].length,
      previous: all[index - 1]?.[0].toLowerCase() ?? "",
    }))
    .filter((word) => !FILLER.test(word.text))
}

/** "Mapping" of "Workshop: Mapping". */
const readTopic = (title: string): string => title.split(/[:：]/).at(-1)?.trim() ?? title

/** The words of a title in any order, or those that people say for it: "the keynote", "for Grant writing". */
function findEnglishMentions(words: readonly Word[], { id, title }: Meeting): Mention[] {
  const own = new Set(splitWords(title).map(({ text }) => text))
  const fits = (word?: Word): boolean => word !== undefined && (own.has(word.text) || word.text === "session")
  return words.flatMap((first, start) => {
    if (!own.has(first.text)) return []
    let stop = start + 1
    while (fits(words[stop])) stop += 1
    const run = words.slice(start, stop).map(({ text }) => text)
    const isWhole = [...own].every((text) => run.includes(text))
    const next = words[stop]
    // In "for the welcome packs" the title only describes another noun.
    const endsPhrase = !next || FILLER.test(next.previous)
    const isTopic = endsPhrase && splitWords(readTopic(title)).every(({ text }) => run.includes(text))
    const isShortName = INTRODUCES.test(first.previous) && (isTopic || run.some((text) => SESSION_NOUN.test(text)))
    const { end } = words[stop - 1] ?? first
    return (isWhole && own.size > 1) || isShortName ? [{ id, at: first.at, end, isWhole }] : []
  })
}

function findChineseMentions(line: string, meeting: Meeting): Mention[] {
  const { id, title } = meeting
  const names = meetingAnchors([meeting])
    .filter(({ meetingIds }) => meetingIds.length > 0)
    .map(({ name }) => name)
  // Two characters turn up inside other words (安全会议), and 上次 or 第五次 means another meeting of the series.
  return [...names, readTopic(title)]
    .filter((name) => name.length > 2 || (name === title && names.includes(name)))
    .map((name) => ({ id, at: line.indexOf(name), end: line.indexOf(name) + name.length, isWhole: name === title }))
    .filter(({ at }) => at >= 0 && !/[次届]/.test(line.charAt(at - 1)))
}

const outweighs = (a: Mention, b: Mention): boolean =>
  a.at <= b.at && a.end >= b.end && (a.end - a.at > b.end - b.at || (a.isWhole && !b.isWhole))

/** The ids of the meetings that the words of a task may name. */
export function findNamedMeetings(line: string, meetings: readonly Meeting[]): string[] {
  const words = splitWords(line)
  const mentions = meetings
    .filter(({ cancelled }) => !cancelled)
    .flatMap((meeting) =>
      isAlphabetic(meeting.title) ? findEnglishMentions(words, meeting) : findChineseMentions(line, meeting),
    )
  const best = mentions.filter((mention) => !mentions.some((other) => outweighs(other, mention)))
  return [...new Set(best.map(({ id }) => id))]
}
