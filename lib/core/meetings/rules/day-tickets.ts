import type { EventDay } from "@/lib/core/events/rules/event-days"
import type { KeptColumns } from "@/lib/core/imports/schema/kept"
import { numberOf } from "@/lib/kernel/chinese-number"
import { groupedBy } from "@/lib/kernel/grouped"
import { officeLocale } from "@/lib/kernel/office-profile"
import { Cursor, sticky } from "@/lib/kernel/when/cursor"
import { type DayWords, dayWordsAt } from "@/lib/kernel/when/day-words"
import { weekdayOf } from "@/lib/kernel/when/days"
import { plainWhen } from "@/lib/kernel/when/plain"
import { shortIsoDay } from "@/lib/kernel/zoned"
import { ACCEPTS, DECLINES, type SignUp } from "./sign-ups"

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

type Listed = { id: string; keptColumns: KeptColumns }

/** For each column of tickets, the days of each of its values. A value that names no day admits to all. */
function readTickets(
  heading: string,
  cells: KeptColumns,
  days: readonly EventDay[],
): Map<string, readonly EventDay[]> | null {
  const texts = [...new Set(cells.map(({ text }) => text))]
  if (OTHER_SUBJECT.test(heading) || /note|comment|备注/i.test(heading)) return null
  if (!TICKET_HEADING.test(heading) && !texts.some((text) => TICKET_VALUE.test(text))) return null
  const values = texts.map((text) => ({ text, ...readDays(text, days) }))
  if (values.every(({ named }) => named.length === 0)) return null
  return new Map(values.map(({ text, named }) => [text, named.length > 0 ? named : days]))
}

/**
 * Who comes on each day on which somebody does not. A ticket goes before yes/no columns headed by days. In those, an empty cell is a no
 * only beside a yes for another day.
 */
export function daySignUps(people: readonly Listed[], days: readonly EventDay[]): SignUp[] {
  if (days.length < 2) return []
  const filled = ({ keptColumns }: Listed): KeptColumns => keptColumns.filter(({ text }) => text.trim() !== "")
  const columns = [...groupedBy(people.flatMap(filled), ({ heading }) => heading)]
  const tickets = new Map(columns.map(([heading, cells]) => [heading, readTickets(heading, cells, days)]))
  const headed = new Map(
    columns.map(([heading]) => {
      if (/^(?:both days|all days|全程)$/i.test(heading)) return [heading, days]
      const { named, rest } = readDays(heading, days)
      return [heading, rest.replace(ASKS_ATTENDANCE, "") === "" ? named : []]
    }),
  )
  const answered = (cells: KeptColumns, answer: RegExp): EventDay[] =>
    cells.filter(({ text }) => answer.test(text.trim())).flatMap(({ heading }) => headed.get(heading) ?? [])
  const asked = new Set(answered(people.flatMap(filled), ACCEPTS))
  const comesOn = (cells: KeptColumns, day: EventDay): boolean => {
    const admitted = cells.flatMap(({ heading, text }) => tickets.get(heading)?.get(text) ?? [])
    if (admitted.length > 0) return admitted.includes(day)
    const own = cells.filter(({ heading }) => headed.get(heading)?.includes(day))
    if (own.length > 0) return own.some(({ text }) => !DECLINES.test(text.trim()) || /maybe|sure|tb|\?|定/i.test(text))
    return !asked.has(day) || answered(cells, ACCEPTS).length === 0
  }
  return days
    .map((day): SignUp => {
      const date = shortIsoDay(day.iso, officeLocale())
      const label = { "zh-CN": `${date}参加人员`, en: `Those attending on ${date}` }[officeLocale()]
      return {
        label,
        choice: null,
        day,
        ids: people.filter((person) => comesOn(filled(person), day)).map(({ id }) => id),
      }
    })
    .filter(({ ids }) => ids.length > 0 && ids.length < people.length)
}

/** True for the label of a day's sign-up, also after the tickets, the dates or the language have changed. */
export const isDayLabel = (text: string): boolean => /^Those attending on \w+ \w+$|^\d+月\d+日参加人员$/.test(text)

/** The sign-up for the day of this minute. Undefined when everybody comes. */
export const findDaySignUp = (minute: number | null, signUps: readonly SignUp[] = []): SignUp | undefined =>
  signUps.find(({ day }) => day && minute !== null && day.from <= minute && minute < day.to)

/** The ids of those who do not come on the day of this minute. A substitute has the ticket of the person they stand for. */
export function findAbsentOnDay(
  minute: number | null,
  people: readonly { id: string; standsForId?: string | null }[],
  signUps?: readonly SignUp[],
): string[] {
  const coming = new Set(findDaySignUp(minute, signUps)?.ids)
  if (coming.size === 0) return []
  return people.filter(({ id, standsForId }) => !coming.has(standsForId || id)).map(({ id }) => id)
}

/** The cell that says that somebody does not come on a day. */
export const declineDay = ({ iso }: EventDay): KeptColumns[number] => ({
  heading: iso,
  text: { "zh-CN": "不参加", en: "Not attending" }[officeLocale()],
})
