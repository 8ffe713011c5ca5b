import { stillToSay } from "@/lib/core/notices/rules/by-hand"
import { recipientNames } from "@/lib/core/notices/rules/names"
import type { HandCall, HandMessage, HandWords } from "@/lib/core/notices/schema/by-hand"
import { importanceOf } from "@/lib/core/people/rules/heads"
import { groupedBy } from "@/lib/kernel/grouped"
import { withRemark } from "@/lib/kernel/listed"
import { officeLocale } from "@/lib/kernel/office-profile"
import type { HandLine, Matter } from "../schema"

/** Minutes for which colleagues see that somebody is being called. */
const CALL_MINUTES = 3

export const isKnown = ({ how }: HandMessage): boolean => how !== null && how !== "joined"

export const isWaiting = ({ how, hasLapsed }: HandMessage): boolean => how === null && !hasLapsed

export const isLapsed = ({ how, hasLapsed }: HandMessage): boolean => how === null && hasLapsed

/** A line for all that is about no change: the opening and the days of a first notice to everybody. */
export const isOutset = ({ audience, about }: HandWords["lines"][number]): boolean => audience === "all" && !about

/**
 * A session's first notice with its body as a line, and with the opening, the days and the reader's first meeting as the `newest`
 * message has them. Any other message stays as it is.
 */
function upToDate(words: HandWords, newest: HandWords): HandWords {
  const [days] = words.lines
  if (!days || days.about || !(isOutset(days) || words.isFirst || words.outset?.lines[0] === days.text)) return words
  const { audience } = days
  const { outset: was } = words
  const is = was && newest.outset
  const restated = (is?.lines ?? []).map((text, at) => ({ text, audience: at === 0 ? audience : ("own" as const) }))
  const rest = words.lines.filter(({ text }) => !is || !was?.lines.includes(text))
  return { ...words, lines: [{ text: newest.outset?.body ?? words.body, audience }, ...restated, ...rest] }
}

/** A change that asks for an answer without a deadline has that of the notice which it replaces. */
const withDeadline = (words: HandWords): HandWords =>
  words.answerBy === "" && words.outset ? { ...words, answerBy: words.outset.answerBy } : words

/** A first notice to everybody is told in a group by its opening and its days, without anybody's seat or bed. */
function owedOf({ lines }: HandWords, unsaid: readonly string[]): HandWords["lines"] {
  const forAll = lines.filter(isOutset)
  if (forAll.length > 0) return forAll.filter(({ text }) => unsaid.includes(text))
  return unsaid.map((text) => lines.find((line) => line.text === text) ?? { text })
}

/** One line for each person and subject, from messages that wait, oldest first. A reminder does not replace the notice that it asks about. */
export function linesOf(waiting: readonly HandMessage[]): HandLine[] {
  const subjects = groupedBy(waiting, ({ participationId, subject }) => `${participationId} ${subject}`)
  return [...subjects.values()].flatMap((own) => {
    const news = own.filter(({ kind }) => kind !== "reminder")
    const newest = news.at(-1) ?? own.at(-1)
    if (!newest) return []
    const urgent = own.some((message) => message.urgent)
    const wordings = news.map(({ words }) => (words === newest.words ? words : upToDate(words, newest.words)))
    const unsaid = newest.isWhole ? [] : stillToSay(wordings).slice(0, -1)
    const earlier = unsaid.flat()
    const owed = wordings.flatMap((words, at) => owedOf(words, unsaid[at] ?? []))
    const missed = news.length < 2 ? "nothing" : news[0]?.words.isFirst ? "all" : "change"
    const ends = new Map(news.flatMap(({ words }) => words.lines.map(({ text, until }) => [text, until] as const)))
    const words = news.length > 1 ? withDeadline(newest.words) : newest.words
    return { ...newest, words, urgent, keys: own.map(({ key }) => key), earlier, ends, owed, missed }
  })
}

export const lastNoAnswer = ({ calls }: HandMessage): HandCall | undefined =>
  calls.findLast(({ result }) => result === "noAnswer")

/** The call that somebody is making now. */
export function callUnderWay({ calls }: HandMessage, now: Date): HandCall | undefined {
  const last = calls.at(-1)
  return last?.result === "calling" && now.getTime() - last.at < CALL_MINUTES * 60_000 ? last : undefined
}

const dueOf = ({ due }: Pick<Matter, "due">): number => due?.getTime() ?? Number.MAX_SAFE_INTEGER

/** A heading has to hold for everybody below it. Where they read different titles, their topic stands alone. */
function titleOver(messages: readonly HandMessage[]): string | undefined {
  const titles = new Set(messages.filter(({ words }) => words.topic !== "").map(({ words }) => words.title))
  return titles.size > 1 ? "" : [...titles][0]
}

/**
 * Messages by their round. The urgent come first, then what begins soonest, then the newest. Within one, leaders come first, and
 * whoever did not answer the telephone last. `lines`: of all that wait, also in other rounds.
 */
export function mattersOf(messages: readonly HandMessage[], lines: readonly HandLine[]): Matter[] {
  const openIn = groupedBy(lines, ({ round }) => round)
  const matters = [...groupedBy(messages, ({ round }) => round)].flatMap(([round, own]): Matter[] => {
    const first = own.find(({ words }) => words.topic !== "") ?? own[0]
    if (!first) return []
    const open = (openIn.get(round) ?? []).toSorted(
      (a, b) =>
        (lastNoAnswer(a)?.at ?? 0) - (lastNoAnswer(b)?.at ?? 0) ||
        dueOf(a) - dueOf(b) ||
        importanceOf(a) - importanceOf(b),
    )
    const shown = new Set(open.map(({ key }) => key))
    const { eventId, zone, createdAt, words } = first
    const { due } = open.reduce<HandMessage>((a, b) => (dueOf(b) < dueOf(a) ? b : a), open[0] ?? first)
    const title = titleOver(open.length > 0 ? open : own) ?? words.title
    const head = { round, eventId, zone, createdAt, topic: words.topic, title, due }
    return [
      { ...head, isUrgent: open.some(({ urgent }) => urgent), open, rest: own.filter(({ key }) => !shown.has(key)) },
    ]
  })
  return matters.sort(
    (a, b) => Number(b.isUrgent) - Number(a.isUrgent) || dueOf(a) - dueOf(b) || +b.createdAt - +a.createdAt,
  )
}

/** The open lines of the rounds since an instant. The persons `firstIds` come first, in that order. */
export function openSince(matters: readonly Matter[], since: Date, firstIds: readonly string[]): HandLine[] {
  const placeOf = ({ personId }: HandLine): number =>
    firstIds.includes(personId) ? firstIds.indexOf(personId) : firstIds.length
  return matters
    .filter(({ createdAt }) => createdAt >= since)
    .flatMap(({ open }) => open)
    .sort((a, b) => placeOf(a) - placeOf(b))
}

/** Somebody who waits for two things counts once. */
export const peopleIn = (lines: readonly HandLine[]): number => new Set(lines.map(({ personId }) => personId)).size

/** A namesake has the unit or the delegation behind the name, also where the other one is not among these people. */
export function namerOf({ open, rest }: Matter): (message: HandMessage) => string {
  const nameOf = recipientNames([...open, ...rest])
  return (message) => {
    if (message.awaitsName) return message.name
    const where = message.groupName || message.unit
    const name = nameOf(message)
    return message.hasNamesake && where && name === message.name ? withRemark(name, where, officeLocale()) : name
  }
}
