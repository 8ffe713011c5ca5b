import { DAY } from "@/lib/kernel/day-minutes"
import { fromMinutes } from "@/lib/kernel/interval"
import { oncePer } from "@/lib/kernel/recent"
import { hourOf } from "@/lib/kernel/when/clock"
import { dayAfter, daysOf, weekdayOf } from "@/lib/kernel/when/days"
import { timesIn } from "@/lib/kernel/when/find"
import { minutesMeant } from "@/lib/kernel/when/meaning"
import type { Place, Point } from "@/lib/kernel/when/phrase"
import { dayOf, minuteOfDay } from "@/lib/kernel/zoned"
import { announcements, type Passage, sentencesOf } from "./announcements"
import { clockLike, halfWord } from "./clock-like"
import type { TextSlip } from "./names"
import type { TextContext } from "./text-context"

// Each comparison is returned, with `right` equal to `wrong` where the text agrees with the plan.

const phrasesIn = ({ words }: Passage) => timesIn(words, { listed: true }).flatMap(({ phrase }) => phrase ?? [])
const announced = oncePer((context: TextContext) =>
  announcements(context).map((passage) => ({ passage, phrases: phrasesIn(passage) })),
)

/** `right`: null where the words are right. */
function compared({ words, at }: Passage, place: Place, right: string | null): TextSlip {
  const wrong = words.slice(place.at, place.end)
  return { at: at + place.at, wrong, right: right ?? wrong }
}

/** The calendar date of a point, in either order with its weekday. `day` is null when there is no such day. */
function dateOf({ origin, again, shift, places }: Point, near: string) {
  const [words, place] = origin?.kind === "date" ? [origin, places.origin] : [again, places.again]
  if (words?.kind !== "date" || !place || shift) return null
  const read = daysOf([{ part: words.part, join: null, weekday: null }], {
    near,
    last: dayAfter(near, -7),
    first: "month",
  })
  return { place, part: words.part, day: "days" in read ? (read.days[0] ?? null) : null }
}

/** Announced days, compared with the meeting's, or with the days of the event. */
export function comparedDates(context: TextContext): TextSlip[] {
  const { meeting, event } = context
  const own = meeting?.from ? dayOf(fromMinutes(meeting.from), event.zone) : null
  const [year, month, date] = (own ?? event.startsOn).split("-").map(Number)
  return announced(context).flatMap(({ passage, phrases }) => {
    const [first] = phrases.flatMap(({ from }) => dateOf(from, own ?? event.startsOn) ?? [])
    if (!first) return []
    const { day, part, place } = first
    const agrees = own ? day === own : day !== null && event.startsOn <= day && day <= event.endsOn
    return compared(passage, place, agrees ? null : `${"year" in part ? `${year}年` : ""}${month}月${date}日`)
  })
}

/** Weekdays, compared with the dates beside them. Where the date itself is wrong, that is the cause. */
export function comparedWeekdays(context: TextContext): TextSlip[] {
  const wrongDates = new Set(comparedDates(context).flatMap(({ at, wrong, right }) => (wrong === right ? [] : at)))
  const passages = sentencesOf(context.text).filter(({ words }) => /(?:周|星期|礼拜)[一二三四五六日天]/u.test(words))
  return passages.flatMap((passage) =>
    phrasesIn(passage).flatMap(({ from, to }) => {
      const start = dateOf(from, context.event.startsOn)
      return [from, ...(to ? [to] : [])].flatMap((point) => {
        const date = point === from ? start : dateOf(point, start?.day ?? context.event.startsOn)
        const [words, place] =
          point.origin?.kind === "weekday" ? [point.origin, point.places.origin] : [point.again, point.places.again]
        // A date without its month is sure only at the end of a span.
        const known = date?.day && (date.part.kind !== "date" || point === to) ? date.day : null
        if (!date || !known || words?.kind !== "weekday" || !place || wrongDates.has(passage.at + date.place.at))
          return []
        const right = passage.words.slice(place.at, place.end - 1) + "日一二三四五六".charAt(weekdayOf(known))
        return compared(passage, place, words.weekday === weekdayOf(known) ? null : right)
      })
    }),
  )
}

function comparedTime(passage: Passage, { time, places }: Point, planned: number): TextSlip[] {
  if (!time || !places.time || time.part === "closing") return []
  const { part, clock } = time
  if (!clock) {
    const hour = Math.floor(planned / 60)
    const agrees = hourOf(hour, part === "opening" || part === null ? "morning" : part) === hour
    return [compared(passage, places.time, agrees ? null : halfWord(planned))]
  }
  // Without 上午 or 下午, a text may count by twelve hours.
  const meant = part ? minutesMeant(time) : [0, DAY / 2].map((more) => clock.hour * 60 + clock.minute + more)
  const written = passage.words.slice(places.time.at, places.time.end)
  return [compared(passage, places.time, meant.includes(planned) ? null : clockLike(written, planned))]
}

/** Announced times, compared with the start of the meeting, and the end of a span with its end. */
export function comparedTimes(context: TextContext): TextSlip[] {
  const { meeting, event } = context
  if (!meeting?.from) return []
  const start = minuteOfDay(fromMinutes(meeting.from), event.zone)
  const end = meeting.to ? minuteOfDay(fromMinutes(meeting.to), event.zone) : null
  return announced(context).flatMap(({ passage, phrases }) => {
    const first = phrases.find(({ from }) => from.time?.clock) ?? phrases.find(({ from }) => from.time)
    if (!first) return []
    const ends = first.to?.time?.clock && end !== null ? comparedTime(passage, first.to, end) : []
    return [...comparedTime(passage, first.from, start), ...ends]
  })
}
