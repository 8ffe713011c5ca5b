import { DAY } from "../day-minutes"
import { dayOf, minuteOfDay, type Zone } from "../zoned"
import { hourOf } from "./clock"
import { type DayContext, daysMeant, festivalSeries, mondayOf } from "./day-meaning"
import type { DayWords } from "./day-words"
import { dayAfter, weekdayOf } from "./days"
import { dayAfterPeriod, type Period, workingDayAfter } from "./period"
import type { Phrase, Point } from "./phrase"
import type { DayTime, TimeWords } from "./time-words"

/** A local day with its minute, or with a part of the day, or with neither. Minute 1440 is the midnight that ends the day. */
export type Moment = { readonly day: string; readonly minute: number | null; readonly part: DayTime | null }

/** One way to read a phrase. `to` is null unless it is a span. */
export type Reading = { readonly from: Moment; readonly to: Moment | null }

/** When and where the words are said. `anchor`: the start and end of what the phrase is counted from, if it is. */
export type WhenContext = {
  readonly now: Date
  readonly zone: Zone
  readonly works: (day: string) => boolean
  readonly anchor?: { readonly start: Date; readonly end: Date } | null
}

/** Longer periods are typing errors. */
const LONGEST: Readonly<Record<Period["unit"], number>> = {
  minutes: 366 * DAY,
  days: 3660,
  workingDays: 400,
  months: 120,
}
/** Before this hour, 明天 is often the day that has just begun. */
const SMALL_HOURS = 5

/**
 * The minutes after midnight that a clock time can mean. Without 上午 or 下午: nobody works at three at night, but on the eve many
 * do at eight. None when the hour contradicts the part of the day.
 */
export function minutesMeant({ part, clock }: TimeWords): number[] {
  if (!clock) return []
  const { hour, minute, figures } = clock
  // 今晚1点 is in the night that follows the day.
  if (part === "evening" && hour >= 1 && hour <= 3) return [DAY + hour * 60 + minute]
  const named = part === null || part === "opening" || part === "closing" ? undefined : hourOf(hour, part)
  const open = hour >= 1 && hour <= 5 ? [hour + 12] : !figures && hour >= 6 && hour <= 10 ? [hour, hour + 12] : [hour]
  const hours = named === undefined ? open : named === null ? [] : [named]
  return hours.map((each) => each * 60 + minute).filter((total) => total <= DAY || part === "evening")
}

const momentOf = (instant: Date, zone: Zone): Moment => ({
  day: dayOf(instant, zone),
  minute: minuteOfDay(instant, zone),
  part: null,
})

/** The days counted from a festival: from the day itself, and from the edge of its holiday. The first festival that gives a day to come is meant. */
function fromFestival(
  words: Extract<DayWords, { kind: "festival" }>,
  { sign, period }: NonNullable<Point["shift"]>,
  { today, works }: DayContext,
): string[] {
  const counted = (day: string): string[] => {
    if (period === null || period.unit === "workingDays")
      return [workingDayAfter(day, sign * (period?.amount ?? 1), works)]
    const edge = dayAfter(workingDayAfter(day, sign, works), -sign)
    return (words.holiday ? [edge] : [edge, day]).map((from) =>
      dayAfterPeriod(from, { ...period, amount: sign * period.amount }, works),
    )
  }
  return festivalSeries(words, today).flatMap((days) => {
    const isPossible = (day: string): boolean => words.year !== null || day >= dayAfter(today, sign < 0 ? 0 : -60)
    const meant = days.find(
      (day) => isPossible(day) && (words.year !== null || counted(day).some((each) => each >= today)),
    )
    return meant ? counted(meant) : []
  })
}

/** A day that is named twice is the one on which both agree. Where they do not, either may be meant. */
function namedDays(origin: DayWords, again: DayWords | null, context: DayContext): string[] {
  const days = daysMeant(origin, context)
  if (!again || days.length === 0) return days
  const [dated, other] =
    origin.kind === "weekday" && origin.weeks === null ? [daysMeant(again, context), origin] : [days, again]
  const others =
    other.kind === "weekday" && other.weeks === null
      ? dated.slice(-1).map((day) => dayAfter(mondayOf(day), (other.weekday + 6) % 7))
      : daysMeant(other, context)
  const agreed = dated.filter(
    (day) =>
      others.includes(day) || (other.kind === "weekday" && other.weeks === null && weekdayOf(day) === other.weekday),
  )
  return agreed.length > 0 ? agreed : [...dated, ...others]
}

/** The days of a point, with the minute where it is counted from an instant. */
function startsOf(point: Point, days: DayContext, { now, zone, anchor }: WhenContext): Moment[] {
  const { origin, again, shift } = point
  const period = shift?.period && { ...shift.period, amount: shift.sign * shift.period.amount }
  if (period && (!Number.isInteger(period.amount) || Math.abs(period.amount) > LONGEST[period.unit])) return []
  const onDays = (found: readonly string[]): Moment[] => found.map((day) => ({ day, minute: null, part: null }))
  if (origin === null || origin.kind === "anchor") {
    const instant = origin ? anchor?.[origin.edge] : now
    if (!instant) return []
    if (!shift) return onDays([days.after ?? days.today])
    if (!period || period.unit === "minutes")
      return [momentOf(new Date(instant.getTime() + (period?.amount ?? 0) * 60_000), zone)]
    const from = momentOf(instant, zone)
    const keepsTime = origin !== null && period.unit === "days" && !shift.wholeDay
    return [{ day: dayAfterPeriod(from.day, period, days.works), minute: keepsTime ? from.minute : null, part: null }]
  }
  if (period?.unit === "minutes") return []
  if (origin.kind === "festival" && shift) return onDays(fromFestival(origin, shift, days))
  const smallHours = origin.kind === "near" && origin.days === 1 && !again && minuteOfDay(now, zone) < SMALL_HOURS * 60
  const named = [...(smallHours ? [days.today] : []), ...namedDays(origin, again, days)]
  return onDays(period ? named.map((day) => dayAfterPeriod(day, period, days.works)) : named)
}

function momentsOf(point: Point, days: DayContext, context: WhenContext): Moment[] {
  const { time } = point
  return startsOf(point, days, context).flatMap((start) => {
    if (!time) return start
    if (!time.clock) return { day: start.day, minute: null, part: time.part }
    return minutesMeant(time).map((minute) => ({ day: start.day, minute, part: null }))
  })
}

/** 下周前 and 3月前 are said both for "before it begins" and for "by its end". */
function beforeItBegins({ from: { origin, shift, time }, to }: Phrase, words: string, days: DayContext): string[] {
  if (to || shift || time || !words.endsWith("前")) return []
  const [last] = origin?.kind === "week" || origin?.kind === "month" ? daysMeant(origin, days).slice(-1) : []
  if (!last) return []
  const eve =
    origin?.kind === "week"
      ? !origin.weekend && workingDayAfter(mondayOf(last), -1, days.works)
      : origin?.kind === "month" &&
        origin.date === "whole" &&
        /月份?[之以]?前$/.test(words) &&
        dayAfter(`${last.slice(0, 8)}01`, -1)
  return eve && eve >= days.today ? [eve] : []
}

/** A time of day without a day is today's. One that has passed may be tomorrow's. */
function withoutDay(moments: readonly Moment[], { now, zone }: WhenContext): Moment[] {
  const minute = minuteOfDay(now, zone)
  const ended: Partial<Record<DayTime, number>> = { night: 6 * 60, opening: 9 * 60, morning: 12 * 60, noon: 14 * 60 }
  const hasPassed = (moment: Moment): boolean => (moment.minute ?? (moment.part && ended[moment.part]) ?? DAY) < minute
  const coming = moments.filter((moment) => !hasPassed(moment))
  const passed = moments.filter(hasPassed)
  return [
    ...(coming.length > 0 ? coming : passed),
    ...passed.map((moment) => ({ ...moment, day: dayAfter(moment.day, 1) })),
  ]
}

/** The end of a span without 上午 or 下午 is the first such time after its start. */
function endsOf(to: Point, from: Moment, days: DayContext, context: WhenContext): Moment[] {
  const clock = to.time?.part === null ? to.time.clock : null
  if (to.origin === null && to.shift === null && clock && from.minute !== null) {
    const start = from.minute
    const written = clock.hour * 60 + clock.minute
    const minute = [written, ...(clock.hour < 12 ? [written + DAY / 2] : [])].find((each) => each > start)
    return minute === undefined ? [] : [{ day: from.day, minute, part: null }]
  }
  return momentsOf(to, { ...days, after: from.day }, context).filter(({ day }) => day >= from.day)
}

/** Every way to read a phrase with its `words`, earliest first. None when there is no such time. */
export function readingsOf(
  { phrase, words }: { readonly phrase: Phrase; readonly words: string },
  context: WhenContext,
): Reading[] {
  const { from, to, bound } = phrase
  const days: DayContext = {
    today: dayOf(context.now, context.zone),
    works: context.works,
    latest: bound === "latest",
    after: null,
  }
  const moments = momentsOf(from, days, context)
  const eves = beforeItBegins(phrase, words, days).map((day) => ({ day, minute: null, part: null }))
  const starts = from.origin || from.shift ? [...eves, ...moments] : withoutDay(moments, context)
  const unique = [
    ...new Map(starts.map((moment) => [`${moment.day} ${String(moment.minute).padStart(4, "0")}`, moment])),
  ]
  return unique
    .sort(([a], [b]) => a.localeCompare(b))
    .flatMap(([, start]): Reading[] =>
      to ? endsOf(to, start, days, context).map((end) => ({ from: start, to: end })) : [{ from: start, to: null }],
    )
}
