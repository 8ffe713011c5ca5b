import { eventDays } from "@/lib/core/events/rules/event-days"
import type { EventHead } from "@/lib/core/events/schema"
import { meetingsOnDay } from "@/lib/core/meetings/rules/on-day"
import { scheduledOf } from "@/lib/core/meetings/rules/upcoming"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { beginsTogether } from "@/lib/core/meetings/schema/kinds"
import { fingerprint } from "@/lib/kernel/fingerprint"
import { groupedBy } from "@/lib/kernel/grouped"
import { fromMinutes, type Interval, toMinutes } from "@/lib/kernel/interval"
import { dayAfter, daysBetween } from "@/lib/kernel/when/days"
import { dayOf, daysLater, minuteOfDay } from "@/lib/kernel/zoned"
import type { CountedSitting, Sitting } from "../schema"

type Days = Pick<EventHead, "startsOn" | "endsOn" | "zone">
const MEALS = ["breakfast", "lunch", "supper"] as const

export function mealAt({ from }: Interval, zone: string): (typeof MEALS)[number] {
  const hour = minuteOfDay(fromMinutes(from), zone) / 60
  return hour < 10 ? "breakfast" : hour < 16 ? "lunch" : "supper"
}

/** A breakfast so many minutes before the event's first meeting belongs to the event. */
const BEFORE_FIRST = 180

/** What is served every day, unlike a banquet or the meal of one meeting's people. */
const isDaily = ({ audience, style, meetingId }: Sitting): boolean =>
  (audience === "everybody" || audience === "lodged") && !(style === "tables" && meetingId !== null)

/** A sitting that the event lacks. `isBare`: its day has none at all. */
export type MissingSitting = Sitting & { readonly isBare: boolean }

/**
 * The meals still to come that a day with meetings lacks although another day has them, each modelled on the nearest such day.
 * Nobody is owed a lunch before the first meeting, or a supper after the last. `now`: minutes since the epoch. From the day
 * `stayingFrom` on, a day counts even without meetings.
 */
export function missingSittings(
  sittings: readonly CountedSitting[],
  meetings: readonly MeetingPlan[],
  event: Days,
  now: number,
  stayingFrom?: string,
): MissingSitting[] {
  const { zone } = event
  const served = sittings.filter(({ cancelled }) => !cancelled)
  if (served.length === 0) return []
  const dayOfSitting = ({ from }: Interval): string => dayOf(fromMinutes(from), zone)
  const days = eventDays(event)
    .map((day) => ({ ...day, held: meetingsOnDay(meetings, day).filter(({ kind }) => beginsTogether(kind)) }))
    .filter((day) => day.held.length > 0 || (stayingFrom !== undefined && day.iso >= stayingFrom))
  const opens = days.flatMap((day) => day.held)[0]?.from ?? 0
  const closes = Math.max(days.at(-1)?.from ?? 0, ...(days.at(-1)?.held ?? []).map(({ to }) => to))
  return days.flatMap(({ iso }) => {
    const own = served.filter((sitting) => dayOfSitting(sitting) === iso)
    const daysTo = (day: string): number => (Date.parse(iso) - Date.parse(day)) / 86_400_000
    return MEALS.filter((meal) => own.every((sitting) => mealAt(sitting, zone) !== meal)).flatMap((meal) => {
      const daily = served.filter((sitting) => isDaily(sitting) && mealAt(sitting, zone) === meal)
      const [nearest] = [...groupedBy(daily, dayOfSitting)].sort(
        ([a], [b]) => Math.abs(daysTo(a)) - Math.abs(daysTo(b)),
      )
      const [day, models] = nearest ?? [iso, []]
      const moved = (at: number): number => toMinutes(daysLater(fromMinutes(at), daysTo(day), zone))
      const blank = { meetingId: null, choices: new Map(), ordered: null, amended: false, served: null, note: "" }
      return models
        .map((model) => ({
          ...model,
          ...blank,
          from: moved(model.from),
          to: moved(model.to),
          isBare: own.length === 0,
        }))
        .filter(({ from }) => from > Math.max(now, opens - (meal === "breakfast" ? BEFORE_FIRST : 0)))
        .filter(({ from }) => meal !== "supper" || from < closes)
    })
  })
}

/** Sittings still to come at which somebody would eat before the event's eve, or after the breakfast that follows its last day. */
export const sittingsOutside = (sittings: readonly CountedSitting[], event: Days, now: number): CountedSitting[] =>
  sittings.filter((sitting) => {
    const day = dayOf(fromMinutes(sitting.from), event.zone)
    const lastDay = mealAt(sitting, event.zone) === "breakfast" ? dayAfter(event.endsOn, 1) : event.endsOn
    return sitting.from > now && sitting.planned.total > 0 && (day < dayAfter(event.startsOn, -1) || day > lastDay)
  })

type Planned = { readonly sittings: readonly CountedSitting[]; readonly meetings: readonly MeetingPlan[] }

/**
 * The meals that are added or lost when an event ends on `lastDay`. It keeps a supper after its close, and a breakfast on the next
 * morning, if it had one. A meal in the schedule goes with its meeting.
 */
export function sittingsOfLastDay(
  event: Days,
  lastDay: string,
  before: Planned,
  after: Planned,
  now: number,
): { added: Sitting[]; lost: Sitting[] } {
  const { endsOn, zone } = event
  const dayAt = ({ from }: Interval): string => dayOf(fromMinutes(from), zone)
  const servedOn = (day: string, meal: string): CountedSitting[] =>
    before.sittings.filter(
      (sitting) => !sitting.cancelled && isDaily(sitting) && dayAt(sitting) === day && mealAt(sitting, zone) === meal,
    )
  if (lastDay < endsOn) {
    const closes = Math.max(
      0,
      ...scheduledOf(after.meetings)
        .filter((meeting) => dayAt(meeting) <= lastDay)
        .map(({ to }) => to),
    )
    const isLost = (sitting: Sitting): boolean => {
      const meal = mealAt(sitting, zone)
      const past = daysBetween(lastDay, dayAt(sitting))
      const isParting = past === 0 ? meal === "supper" && sitting.from >= closes : past === 1 && meal === "breakfast"
      return isParting ? servedOn(dayAfter(endsOn, past), meal).length === 0 : past > 0
    }
    const open = after.sittings.filter(({ from, meetingId, served }) => from > now && !meetingId && served === null)
    return { added: [], lost: open.filter(isLost) }
  }
  const leftOut = new Set(missingSittings(before.sittings, before.meetings, event, now).map(({ from }) => from))
  const missing = missingSittings(after.sittings, after.meetings, { ...event, endsOn: lastDay }, now, endsOn).filter(
    (sitting) => dayAt(sitting) >= endsOn && !leftOut.has(sitting.from),
  )
  const moved = (at: number): number => toMinutes(daysLater(fromMinutes(at), daysBetween(endsOn, lastDay), zone))
  const parting = [...servedOn(endsOn, "supper"), ...servedOn(dayAfter(endsOn, 1), "breakfast")]
    .map((model) => ({ ...model, from: moved(model.from), to: moved(model.to) }))
    .filter(
      (copy) =>
        ![...after.sittings, ...missing].some(
          (other) => dayAt(other) === dayAt(copy) && mealAt(other, zone) === mealAt(copy, zone),
        ),
    )
  return { added: [...missing, ...parting], lost: [] }
}

/** What one press adds or removes. A sitting that the kitchen was told of, or that is in the schedule, is removed by hand. */
export function mealFittings(
  sittings: readonly CountedSitting[],
  { event, meetings }: { readonly event: Days; readonly meetings: readonly MeetingPlan[] },
  now: number,
) {
  const offer = (some: readonly Sitting[]) => ({
    sittings: some,
    seen: fingerprint(JSON.stringify(some.map(({ id, from, revision }) => [id, from, revision]))),
  })
  return {
    missing: offer(missingSittings(sittings, meetings, event, now)),
    spare: offer(sittingsOutside(sittings, event, now).filter(({ ordered, meetingId }) => !ordered && !meetingId)),
  }
}
