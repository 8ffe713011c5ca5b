import { fromMinutes, type Interval } from "@/lib/kernel/interval"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { dayAfter, daysBetween } from "@/lib/kernel/when/days"
import { dayOf, type Zone } from "@/lib/kernel/zoned"
import type { RuleOccurrence } from "@/lib/schedule/bookings/rules/recurrence"
import { isSamePattern, ruleParts } from "@/lib/schedule/bookings/rules/rule-text"
import { seriesTimes } from "@/lib/schedule/bookings/rules/series-input"
import { spokenSlot } from "@/lib/schedule/bookings/rules/slot"
import { wallBetween, wallOf, wallPlus } from "@/lib/schedule/bookings/rules/wall"
import { MAX_BOOKING_MINUTES } from "@/lib/schedule/bookings/schema"
import {
  hasOwnRoom,
  hasOwnTime,
  isHeld,
  pairDays,
  usualDay,
  usualSlot,
  withoutEnd,
} from "@/lib/session/series/rules/dates"
import { goesOn, hasNoEnd, isRunningOut, withHorizon } from "@/lib/session/series/rules/open-end"
import {
  type HeldDate,
  MOST_SERIES_DATES,
  type Series,
  type SeriesDate,
  type SeriesScope,
} from "@/lib/session/series/schema"
import type { MeetingForm } from "../schema"

export type SeriesFields = Pick<MeetingForm, "day" | "from" | "to" | "endDay" | "roomId"> & { readonly rule?: string }
export type Calendar = {
  readonly zone: Zone
  readonly bookAhead: number /** Minutes since the epoch. */
  readonly now: number
}

export type PlannedDate = {
  /** The stored date that becomes this one. */
  readonly was?: SeriesDate
  readonly usual: Pick<SeriesDate, "startsLocal" | "minutes" | "roomId">
  /** When and where it will be: as usual, unless it is an exception. */
  readonly slot: RuleOccurrence
  readonly roomId: string | null
  /** It was cancelled or left out by itself, and stays so. */
  readonly isOff: boolean
}

/** `dropped`: the dates that the series no longer has. `resting`: those that it lost earlier, and that can come back. */
export type SeriesPlan = {
  readonly rule: string
  readonly isOpenEnded: boolean
  readonly dates: readonly PlannedDate[]
  readonly dropped: readonly SeriesDate[]
  readonly resting: readonly HeldDate[]
}

export function planNewSeries(form: SeriesFields, calendar: Calendar): Outcome<SeriesPlan> {
  const { rule = "" } = form
  const isOpenEnded = hasNoEnd(rule)
  const slot = spokenSlot(form, "UTC", MAX_BOOKING_MINUTES)
  if (!slot.ok) return slot
  const made = isOpenEnded ? withHorizon(rule, form.day, calendar) : rule
  const times = seriesTimes({ ...form, rule: made }, calendar, calendar.now, MOST_SERIES_DATES)
  if (!times.ok) return times
  const { occurrences, minutes } = times.value
  const roomId = form.roomId || null
  const dates = occurrences.map((slot) => ({
    usual: { startsLocal: slot.recurrenceId, minutes, roomId },
    slot,
    roomId,
    isOff: false,
  }))
  return accept({ rule: withoutEnd(rule), isOpenEnded, dates, dropped: [], resting: [] })
}

/** The dates that a change of `edited` reaches, dropped ones included. Those that have begun stay as they are. */
export const datesInScope = (
  { dates }: Series,
  edited: SeriesDate,
  scope: SeriesScope,
  { zone, now }: Pick<Calendar, "zone" | "now">,
): SeriesDate[] =>
  dates.filter(
    (date) =>
      (date.meeting ?? usualSlot(date, zone)).from > now &&
      (date.id === edited.id || scope === "all" || (scope === "following" && date.startsLocal > edited.startsLocal)),
  )

type Usual = Pick<SeriesDate, "startsLocal" | "minutes">

/** The usual times that a rule gives from a day on, at the hours of `model`. */
function expand(rule: string, day: string, model: Usual, calendar: Calendar): Outcome<Usual[]> {
  const from = model.startsLocal.slice(11)
  const [endDay = "", to = ""] = wallPlus(`${day}T${from}`, model.minutes).split("T")
  const times = seriesTimes({ day, from, to, endDay, rule }, calendar, calendar.now, MOST_SERIES_DATES)
  return times.ok
    ? accept(times.value.occurrences.map(({ recurrenceId }) => ({ startsLocal: recurrenceId, minutes: model.minutes })))
    : times
}

/** The present dates, cut or continued to the end that the rule names. */
function withNewEnd(present: readonly Usual[], rule: string, calendar: Calendar): Outcome<Usual[]> {
  const last = present.at(-1)
  const parts = ruleParts(rule)
  const count = Number(parts?.get("COUNT") ?? 0)
  const until = parts?.get("UNTIL")?.replace(/^(\d{4})(\d\d)(\d\d).*/, "$1-$2-$3") ?? ""
  if (!last || (!count && !until)) return refuse({ code: "rule_without_end", rule })
  const kept = count ? present.slice(0, count) : present.filter((date) => usualDay(date) <= until)
  if (count ? count <= present.length : until <= usualDay(last)) return accept(kept)
  const more = expand(
    count ? `${withoutEnd(rule)};COUNT=${count - present.length + 1}` : rule,
    usualDay(last),
    last,
    calendar,
  )
  if (!more.ok) return more
  return accept([...kept, ...more.value.filter((date) => usualDay(date) > usualDay(last))].slice(0, count || undefined))
}

type Edit = { readonly series: Series; readonly edited: HeldDate; readonly scope: SeriesScope }

/**
 * What the edit form of one date means for the dates in its scope. Only what the form changes is carried over, and not to a date
 * that has a time or room of its own. The rule's end counts from the first date in scope.
 */
export function planSeriesChange(
  form: SeriesFields,
  { series, edited, scope }: Edit,
  calendar: Calendar,
): Outcome<SeriesPlan> {
  const { zone } = calendar
  const typed = spokenSlot(form, zone)
  if (!typed.ok) return typed
  const reached = datesInScope(series, edited, scope, calendar)
  const present = reached.filter(({ isDropped }) => !isDropped)
  const [first] = present
  if (!first || !present.includes(edited)) return refuse({ code: "date_has_begun" })
  const isMoved = typed.value.from !== edited.meeting.from || typed.value.to !== edited.meeting.to
  const startsLocal = wallOf(form.day, form.from)
  const hours = { startsLocal, minutes: wallBetween(startsLocal, wallOf(form.endDay || form.day, form.to)) }
  const shift = form.day === dayOf(fromMinutes(edited.meeting.from), zone) ? 0 : daysBetween(usualDay(edited), form.day)
  const rule = form.rule || `${series.rule};COUNT=${present.length}`
  const retimed = present.map(
    (date): Usual => (isMoved ? { ...hours, startsLocal: usualDay(date) + startsLocal.slice(10) } : date),
  )
  const keepsDays = shift === 0 && isSamePattern(rule, series.rule)
  const firstDay = dayAfter(usualDay(first), shift)
  const keptDay = keepsDays ? usualDay(present.at(-1) ?? first) : firstDay
  const made = hasNoEnd(rule) ? withHorizon(rule, firstDay, calendar, keptDay) : rule
  // Otherwise every edit would also announce the few dates that have come within the horizon.
  const hasEnough = hasNoEnd(rule) && goesOn(series) && !isRunningOut(series, calendar)
  const wanted = keepsDays
    ? withNewEnd(retimed, hasEnough ? `${rule};COUNT=${present.length}` : made, calendar)
    : expand(made, firstDay, isMoved ? hours : edited, calendar)
  if (!wanted.ok) return wanted
  if (wanted.value.length === 0) return refuse({ code: "rule_never", rule })
  if (wanted.value.length > MOST_SERIES_DATES)
    return refuse({ code: "too_many_occurrences", count: wanted.value.length, most: MOST_SERIES_DATES })
  const days = wanted.value.map(usualDay)
  const pairs = pairDays(present.map(usualDay), days)
  const isRelocated = (form.roomId || null) !== edited.meeting.roomId
  const dates = wanted.value.map(({ startsLocal: wall, minutes }, at): PlannedDate => {
    const was = present[pairs[at] ?? -1] ?? reached.find((date) => date.isDropped && usualDay(date) === days[at])
    const roomId = isRelocated ? form.roomId || null : (was ?? present.at(-1) ?? edited).roomId
    const usual = { startsLocal: wall, minutes, roomId }
    const stored = was && isHeld(was) ? was : undefined
    const isEdited = stored?.id === edited.id
    const ownTime: Interval | undefined =
      stored && hasOwnTime(stored, zone) && !(isEdited && isMoved) ? stored.meeting : undefined
    const { from, to, gap } = ownTime ? { ...ownTime, gap: false } : usualSlot(usual, zone)
    return {
      was,
      usual,
      slot: { recurrenceId: wall, from, to, gap },
      roomId: stored && hasOwnRoom(stored) && !(isEdited && isRelocated) ? stored.meeting.roomId : roomId,
      isOff: was !== undefined && (!stored || (stored.meeting.isCancelled && !was.isDropped)),
    }
  })
  const dropped = present.filter((date) => !dates.some(({ was }) => was === date))
  const resting = reached.filter(isHeld).filter((date) => date.isDropped && !dates.some(({ was }) => was === date))
  const isOpenEnded = form.rule ? hasNoEnd(form.rule) : series.isOpenEnded
  return accept({ rule: withoutEnd(rule), isOpenEnded, dates, dropped, resting })
}

/** False for a date that is off, or that keeps the time and room which it has. */
export const needsRoom = ({ was, slot, roomId, isOff }: PlannedDate): boolean =>
  !isOff &&
  !(
    was?.meeting?.isCancelled === false &&
    was.meeting.from === slot.from &&
    was.meeting.to === slot.to &&
    was.meeting.roomId === roomId
  )
