import { stillToSay } from "@/lib/core/notices/rules/by-hand"
import { recipientNames } from "@/lib/core/notices/rules/names"
import type { HandCall, HandMessage, HandWords } from "@/lib/core/notices/schema/by-hand"
import { importanceOf } from "@/lib/core/people/rules/heads"
import { groupedBy } from "@/lib/kernel/grouped"
import { withRemark } from "@/lib/kernel/listed"
import { officeLocale } from "@/lib/kernel/office-profile"
import { messageOf } from "@/lib/workflows/publishing/rules/news"
import type { NewsWords } from "@/lib/workflows/publishing/schema/news"
import type { HandLine, Matter } from "../schema"

/** Minutes for which colleagues see that somebody is being called. */
const CALL_MINUTES = 3

export const isKnown = ({ how }: HandMessage): boolean => how !== null && how !== "joined"

export const isWaiting = ({ how, hasLapsed }: HandMessage): boolean => how === null && !hasLapsed

export const isLapsed = ({ how, hasLapsed }: HandMessage): boolean => how === null && hasLapsed

/** A person's messages about one subject are one line. */
export const lineKey = ({ participationId, subject }: HandMessage): string => `${participationId} ${subject}`

/** What is derived for one line. `starts`: of the published sessions that are not over, by the id of their fact. */
export type Derived = Pick<HandLine, "heard"> & {
  readonly news: NewsWords
  readonly signature: string[]
  readonly starts: ReadonlyMap<string, Date>
}

/** When the first thing that somebody has to hear takes effect. A first notice, and any other news, has the time of its messages. */
function dueFor(messages: readonly HandMessage[], { news, starts }: Derived): Date | null {
  const sessions = news.opening ? [] : news.lines.map(({ factId }) => starts.get(factId))
  const isAboutSessions = sessions.some(Boolean)
  const others = messages.filter(({ kind }) => !isAboutSessions || kind !== "notice").map(({ due }) => due)
  const times = [...sessions, ...others].flatMap((time) => time?.getTime() ?? [])
  return times.length > 0 ? new Date(Math.min(...times)) : null
}

function derivedLine(messages: readonly HandMessage[], newest: HandMessage, derived: Derived): HandLine {
  const { news, heard, signature } = derived
  const { title, opening } = news
  const deadlines = messages.flatMap(({ kind, words }) =>
    (opening?.wantsAnswer && !opening.keepsAnswer) || kind === "reminder" ? (words.answerBy ?? []) : [],
  )
  const deadline = opening?.statesDeadline ? undefined : deadlines.findLast(Boolean)
  const words: HandWords = {
    ...newest.words,
    title,
    signature,
    body: opening?.body ?? "",
    isFirst: opening?.isFirst ?? false,
    wanted: opening?.wanted,
    answerBy: deadline ?? (deadlines.length > 0 ? "" : null),
    // Counts and a group's text do not need the personal part of thousands of first notices.
    get lines() {
      const { essentials = [], lines } = messageOf(news)
      return [...essentials, ...lines].map((text) => ({ text }))
    },
  }
  return { ...newest, due: dueFor(messages, derived), words, messages, earlier: [], news, heard }
}

/** A reminder does not replace the notice that it asks about. A letter that a changed plan has replaced is never said. */
function storedLine(all: readonly HandMessage[]): HandLine | undefined {
  const messages = all.filter(
    ({ kind, subject, words, isWhole }) => !words.isDerived && !(subject === "plan" && kind === "notice" && isWhole),
  )
  const notices = messages.filter(({ kind }) => kind !== "reminder")
  const newest = notices.at(-1) ?? messages.at(-1)
  if (!newest) return undefined
  const earlier = newest.isWhole
    ? []
    : stillToSay(notices.map(({ words }) => words))
        .slice(0, -1)
        .flat()
  const body = (notices.length > 1 && newest.words.fullText) || newest.words.body
  return { ...newest, words: { ...newest.words, body }, messages, earlier, heard: [] }
}

/** One line for each person and subject that has something to say, from messages that wait, oldest first. `derived`: by `lineKey`. */
export function linesOf(waiting: readonly HandMessage[], derived: ReadonlyMap<string, Derived>): HandLine[] {
  return [...groupedBy(waiting, lineKey)].flatMap(([key, messages]) => {
    const own = derived.get(key)
    const newest = messages.findLast(({ words }) => words.isDerived)
    const line = own && newest ? derivedLine(messages, newest, own) : storedLine(messages)
    return line ? Object.assign(line, { urgent: line.messages.some(({ urgent }) => urgent) }) : []
  })
}

/** The derived messages of one event and subject are worded together. */
export const subjectKey = ({ eventId, subject }: HandMessage): string => `${eventId} ${subject}`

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
 * Messages by their round. The urgent come first, then what begins soonest, then the newest. Within one, whoever is due first comes first,
 * then the urgent and the leaders, and whoever did not answer the telephone last. `lines`: of all that wait, also in other rounds.
 */
export function mattersOf(messages: readonly HandMessage[], lines: readonly HandLine[]): Matter[] {
  const openIn = groupedBy(lines, (line) => (line.news ? subjectKey(line) : line.round))
  const joinedIn = new Map(
    lines.flatMap((line) =>
      line.messages.flatMap(({ round, words }) => (words.isDerived ? [[round, subjectKey(line)] as const] : [])),
    ),
  )
  const matters = [...groupedBy(messages, ({ round }) => joinedIn.get(round) ?? round)].flatMap(
    ([id, all]): Matter[] => {
      const first = all.findLast(({ words }) => words.topic !== "") ?? all[0]
      // A derived message that waits is part of a line, or has nothing to say.
      const own = all.filter(
        (message) =>
          !message.words.isDerived || message.how !== null || (message.hasLapsed && message.kind === "notice"),
      )
      if (!first || (own.length === 0 && !openIn.has(id))) return []
      const open = (openIn.get(id) ?? []).toSorted(
        (a, b) =>
          (lastNoAnswer(a)?.at ?? 0) - (lastNoAnswer(b)?.at ?? 0) ||
          dueOf(a) - dueOf(b) ||
          Number(b.urgent) - Number(a.urgent) ||
          importanceOf(a) - importanceOf(b),
      )
      const shown = new Set(open.map(({ participationId }) => participationId))
      const latest = new Map(own.map((message) => [message.participationId, message]))
      const rest = [...latest.values()].filter(({ participationId }) => !shown.has(participationId))
      const { round, eventId, zone, createdAt, words } = first
      const { due } = open.reduce<HandMessage>((a, b) => (dueOf(b) < dueOf(a) ? b : a), open[0] ?? first)
      const title = titleOver(open.length > 0 ? open : own) ?? words.title
      const head = { round, eventId, zone, createdAt, topic: words.topic, title, due }
      return [{ ...head, isUrgent: open.some(({ urgent }) => urgent), open, rest }]
    },
  )
  return matters.sort(
    (a, b) => Number(b.isUrgent) - Number(a.isUrgent) || dueOf(a) - dueOf(b) || +b.createdAt - +a.createdAt,
  )
}

/** The open lines of the rounds since an instant. The persons `firstIds` come first, in that order. */
export function openSince(matters: readonly Matter[], since: Date, firstIds: readonly string[]): HandLine[] {
  const placeOf = ({ personId }: HandLine): number =>
    firstIds.includes(personId) ? firstIds.indexOf(personId) : firstIds.length
  return matters
    .flatMap(({ open }) => open)
    .filter(({ createdAt }) => createdAt >= since)
    .sort((a, b) => placeOf(a) - placeOf(b))
}

/** Somebody who waits for two things counts once, and a unit once for each of its places, as in the receipts. */
export function peopleIn(messages: readonly HandMessage[]): number {
  const readers = new Map(
    messages.map(({ personId, eventId, name, places }) => [places ? eventId + name : personId, places ?? 1]),
  )
  return [...readers.values()].reduce((sum, places) => sum + places, 0)
}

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
