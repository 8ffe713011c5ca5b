import type { Translator } from "next-intl"
import { groupedBy } from "@/lib/kernel/grouped"
import { fromMinutes } from "@/lib/kernel/interval"
import { listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { dayLabel, dayOf, shortIsoDay, spanLabel, type Zone } from "@/lib/kernel/zoned"
import { repeatOfRule } from "@/lib/schedule/bookings/rules/repeat"
import { oftenWords } from "@/lib/schedule/bookings/rules/repeat-words"
import type { HeldDate, Series } from "../schema"
import { daysOfRule, takesPlace } from "./dates"

type Wording = {
  readonly zone: Zone
  readonly locale: Locale
  readonly t: Translator<"series">
  readonly bookings: Translator<"bookings">
}

/** So many dates are listed, and not described by their rule. */
const FEW = 3

/** The dates that take place after that of this event, by time. */
export function laterDates({ dates }: Series, eventId: string): HeldDate[] {
  const from = dates.find(({ meeting }) => meeting?.eventId === eventId)?.meeting?.from ?? 0
  return dates
    .filter(takesPlace)
    .filter(({ meeting }) => meeting.from > from)
    .sort((a, b) => a.meeting.from - b.meeting.from)
}

type Slot = { readonly day: string; readonly where: string }

/** The dates that the rule describes: those at the commonest time and place that fall on its days. None if a list says it better. */
function findRegular(slots: readonly Slot[], rule: string): { regular: Slot[]; left: string[] } {
  const [usual = []] = [...groupedBy(slots, ({ where }) => where).values()].sort((a, b) => b.length - a.length)
  const ruled = usual.length > FEW ? daysOfRule(rule, usual[0]?.day ?? "", usual.at(-1)?.day ?? "") : []
  const regular = usual.filter(({ day }) => ruled.includes(day))
  const days = regular.map(({ day }) => day)
  const left = ruled.filter((day) => day > (days[0] ?? "") && day < (days.at(-1) ?? "") && !days.includes(day))
  return regular.length <= FEW || left.length >= regular.length ? { regular: [], left: [] } : { regular, left }
}

/** Dates in a row that have the same time and place. */
function runsOf(slots: readonly Slot[]): Slot[][] {
  const runs: Slot[][] = []
  for (const slot of slots) {
    const last = runs.at(-1)
    if (last?.[0]?.where === slot.where) last.push(slot)
    else runs.push([slot])
  }
  return runs
}

/** Says when and where these dates are, as they now stand, in the order of time. Exceptions follow the rule that they interrupt. `goesOn`: more dates will follow the last. */
export function overviewLines(
  dates: readonly HeldDate[],
  { rule, goesOn }: { readonly rule: string; readonly goesOn: boolean },
  { zone, locale, t, bookings }: Wording,
): string[] {
  const slots = dates.map(({ meeting: { from, to, place } }): Slot => {
    const time = spanLabel(fromMinutes(from), fromMinutes(to), zone, locale)
    return { day: dayOf(fromMinutes(from), zone), where: t("overview.where", { time, place: place || t("online") }) }
  })
  const list = (some: readonly Slot[], opens: boolean): string[] =>
    runsOf(some).map((run, at) => {
      const days = run.map(({ day }) => dayLabel(new Date(day), "UTC", locale))
      const values = { where: run[0]?.where ?? "", days: listed(days, locale) }
      return t(opens && at === 0 ? "overview.listed" : "overview.also", values)
    })
  const repeat = repeatOfRule(rule)
  const { regular, left } = findRegular(slots, rule)
  const [first] = regular
  if (!repeat || !first) return list(slots, true)
  const others = slots.filter((slot) => !regular.includes(slot))
  const earlier = others.filter(({ day }) => day < first.day)
  const gaps = left.filter((day) => !slots.some((slot) => slot.day === day)).map((day) => shortIsoDay(day, locale))
  return [
    ...list(earlier, true),
    t("overview.ruled", {
      opens: String(earlier.length === 0),
      from: shortIsoDay(first.day, locale),
      to: goesOn && regular.at(-1) === slots.at(-1) ? "none" : shortIsoDay(regular.at(-1)?.day ?? first.day, locale),
      where: first.where,
      often: oftenWords(repeat, bookings),
      others: String(left.length > gaps.length),
    }),
    ...(gaps.length > 0 ? [t("overview.notOn", { days: listed(gaps, locale) })] : []),
    ...list(others.slice(earlier.length), false),
  ]
}
