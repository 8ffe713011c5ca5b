import { numberOf } from "@/lib/kernel/chinese-number"
import type { EventDetails, EventSettings, EventType } from "../schema"
import { initialSettings, isOfCongress } from "./assembly"

const NUMERAL = "[\\d一二三四五六七八九十]{1,3}"
const TERM = new RegExp(`${NUMERAL}(?=\\s*届)`)
const ENGLISH = ["first", "second", "third", "fourth", "fifth", "sixth", "seventh", "eighth", "ninth", "tenth"]
const SESSION = new RegExp(`${NUMERAL}(?=\\s*次)|\\b(?:\\d{1,2}(?:st|nd|rd|th)|${ENGLISH.join("|")})(?= session)`, "i")
const YEAR = /(?<!\d)20\d\d(?!\d)/
/** The meetings of a committee are numbered apart from the sessions of a term. */
const OF_COMMITTEE = /常务委员会|常委会|主任会议|主席团|committee/i

function valueIn(text: string, pattern: RegExp): number | null {
  const [written] = pattern.exec(text) ?? []
  if (!written) return null
  return ENGLISH.indexOf(written.toLowerCase()) + 1 || Number.parseInt(numberOf(written) ?? written, 10) || null
}

/**
 * The short name of an event's successor: the old one with the term, session and year of the new title. It is the title itself
 * where the old one was, or where the title does not say what has become of a number.
 */
export function nextShortTitle(before: Pick<EventDetails, "title" | "shortTitle">, title: string): string {
  const numbers = [TERM, SESSION, YEAR].filter((pattern) => pattern.test(before.shortTitle))
  const isOwn = before.shortTitle !== "" && before.shortTitle !== before.title.slice(0, 40)
  if (!isOwn || !numbers.every((pattern) => pattern.test(title))) return title.slice(0, 40)
  const renumbered = (short: string, pattern: RegExp): string => short.replace(pattern, pattern.exec(title)?.[0] ?? "")
  return numbers.reduce(renumbered, before.shortTitle).slice(0, 40)
}

/** The number of the session that a title names, and its term ("" when it names none). Null for a meeting of a committee. */
export function sessionIn(title: string): Pick<EventSettings, "term" | "sessionOfTerm"> | null {
  const session = OF_COMMITTEE.test(title) ? null : valueIn(title, SESSION)
  const [term] = TERM.exec(title) ?? []
  return session === null || session > 20 ? null : { term: term ? `第${term}届` : "", sessionOfTerm: session }
}

/** The settings of an event's successor, with the term and the number of the session that its title names. */
export function nextSettings(last: EventSettings, title: string): EventSettings {
  // Turning off the check of a session is recorded by name, so the next session does not inherit it.
  const settings = { ...last, secondCheck: last.secondCheck || initialSettings(last.eventType).secondCheck }
  const session = sessionIn(title)?.sessionOfTerm
  if (session === undefined) return settings
  const [term] = TERM.exec(title) ?? []
  const sameTerm = !term || valueIn(settings.term, TERM) === valueIn(title, TERM)
  return {
    ...settings,
    term: sameTerm ? settings.term : settings.term.replace(TERM, term),
    sessionOfTerm: session,
    sessionsInTerm: Math.max(session, settings.sessionsInTerm),
  }
}

/** The settings with which an event of this title begins. A session of a congress is called a month ahead. */
export function usualSettings(title: string, eventType?: EventType): EventSettings {
  const isSession = /人民代表大会|人大|congress/i.test(title) && sessionIn(title) !== null
  const settings = initialSettings(eventType)
  return isSession && isOfCongress({ settings })
    ? { ...settings, limits: { ...settings.limits, noticeMonths: 1 } }
    : settings
}
