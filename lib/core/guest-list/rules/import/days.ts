import type { EventDay } from "@/lib/core/events/rules/event-days"
import { numberOf } from "@/lib/kernel/chinese-number"
import { Cursor, sticky } from "@/lib/kernel/when/cursor"
import { type DayWords, dayWordsAt } from "@/lib/kernel/when/day-words"
import { weekdayOf } from "@/lib/kernel/when/days"
import { plainWhen } from "@/lib/kernel/when/plain"

const TICKET_HEADING =
  /ticket|\bpass\b|\bdays?\b|attend|coming|registration|package|admission|票|参会|参加|出席|报名类/i
const TICKET_VALUE = /\bonly\b|\b(?:both|all) days\b|\b(?:ticket|pass)\b|[仅只票]|全程/i
/** A day beside one of these words is not the day on which somebody comes. */
const OTHER_SUBJECT =
  /arriv|depart|hotel|accommodation|night|evening|dinner|lunch|gala|reception|party|tour|workshop|parking|volunteer|speak|order|purchase|paid|birth|(?:registration|registered) (?:date|time|on)|\b(?:not|except|unable|cannot|until|before|after|from|onwards?|full(?![ -]day)|both|all days)\b|[宴餐宿抵返购不除起]|全程|报到|参观|工作/i
const ASKS_ATTENDANCE =
  /\b(?:will|are|you|be|attend(?:ing|ance|s)?|coming|on|the|conference|ticket|pass|rsvp|day|y\/n|yes\/no)\b|您|是否|参[加会]|出席|[^\p{L}]/giu
const CARDINALS = ["one", "two", "three", "four", "five"]
const ORDINALS = ["first", "second", "third", "fourth", "fifth"]
const NTH_DAY = sticky(
  `days? ?(\\d|${CARDINALS.join("|")})\\b|(${ORDINALS.join("|")}) day|第([\\d一二三四五六七八九])[天日]?`,
)
/** The other day of "Days 1 & 2", "14-15 Jan" and 周四、五. */
const BARE_NUMBER = sticky("(\\d{1,2})(?:st|nd|rd|th)?\\b(?![ -]?(?:day|天))|(?<=[、至到和-])([一二三四五六日])")
const WORD = sticky("[a-z]+|[£$€¥]?\\d+|[^]")
const RANGE = /^ ?(?:-|to|through|[至到]) ?$/
const LONGEST_TICKET = 100

function meansDay(words: DayWords, iso: string): boolean {
  if (words.kind === "weekday") return words.weekday === weekdayOf(iso)
  if (words.kind !== "date") return false
  const [, month, date] = iso.split("-").map(Number)
  const { part } = words
  if (part.kind === "date") return part.date === date
  const [first, second] = part.kind === "open" ? [part.first, part.second] : [part.month, part.date]
  return (
    (first === month && second === date) ||
    ((words.loose || part.kind === "open") && first === date && second === month)
  )
}

/** The days of the event that a text names, and its other words. */
function readDays(written: string, days: readonly EventDay[]): { named: EventDay[]; rest: string } {
  if (written.length > LONGEST_TICKET || OTHER_SUBJECT.test(written)) return { named: [], rest: written }
  const cursor = new Cursor(plainWhen(written).toLowerCase(), 0)
  let isCounted = false
  let isNamed = false
  const readDay = (): EventDay[] | null => {
    const nth = cursor.take(NTH_DAY)?.slice(1).find(Boolean)
    const words = nth ? null : dayWordsAt(cursor)
    const number = nth && (Math.max(CARDINALS.indexOf(nth), ORDINALS.indexOf(nth)) + 1 || Number(numberOf(nth) ?? nth))
    const found = days.filter(({ iso }, index) => (words ? meansDay(words, iso) : index + 1 === number))
    if (found.length === 0) return null
    isNamed = true
    isCounted = Boolean(nth)
    return found
  }
  const readNumber = (): EventDay[] => {
    const [, number, weekday] = cursor.take(BARE_NUMBER) ?? []
    return days.filter(({ iso }, index) =>
      weekday && !isCounted
        ? weekdayOf(iso) === "日一二三四五六".indexOf(weekday)
        : (isCounted ? index + 1 : Number(iso.slice(8))) === Number(weekday ? numberOf(weekday) : number),
    )
  }
  const named: EventDay[] = []
  let gap = ""
  let rest = ""
  while (cursor.at < cursor.text.length) {
    const found = cursor.attempt(readDay) ?? readNumber()
    const last = named.at(-1)
    const next = found[0]
    if (last && next && RANGE.test(gap)) named.push(...days.slice(days.indexOf(last), days.indexOf(next)))
    named.push(...found)
    const word = next ? "" : (cursor.take(WORD)?.[0] ?? "")
    gap = next ? "" : gap + word
    rest += word
  }
  return { named: isNamed ? named : [], rest }
}

/** The days that a ticket names. Empty if it names none. What it includes or costs may stand in brackets. */
export function daysOfTicket(text: string, days: readonly EventDay[]): string[] {
  const { named } = readDays(text, days)
  const found =
    named.length > 0 ? named : readDays(text.replace(/[(（].*|\b(?:incl\w*|with)\b.*|含.*/i, ""), days).named
  return days.filter((day) => found.includes(day)).map(({ iso }) => iso)
}

/** Whether a column with these different texts holds tickets, some of which are for certain days. */
export function holdsTickets(heading: string, texts: readonly string[], days: readonly EventDay[]): boolean {
  if (days.length < 2 || OTHER_SUBJECT.test(heading) || /note|comment|备注/i.test(heading)) return false
  if (!TICKET_HEADING.test(heading) && !texts.some((text) => TICKET_VALUE.test(text))) return false
  return texts.some((text) => daysOfTicket(text, days).length > 0)
}

/** The days about which a column asks yes or no: "Attending Friday?". Empty for any other column. */
export function daysAskedIn(heading: string, days: readonly EventDay[]): string[] {
  if (days.length < 2) return []
  const { named, rest } = /^(?:both days|all days|全程)$/i.test(heading)
    ? { named: days, rest: "" }
    : readDays(heading, days)
  return rest.replace(ASKS_ATTENDANCE, "") === "" ? [...new Set(named.map(({ iso }) => iso))] : []
}
