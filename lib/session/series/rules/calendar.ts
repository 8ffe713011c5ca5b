import { groupedBy } from "@/lib/kernel/grouped"
import { toMinutes } from "@/lib/kernel/interval"
import type { MailedInvitation, ZoneDefinition } from "@/lib/kernel/invitation"
import { pick } from "@/lib/kernel/pick"
import { dayOf, timeOf, type Zone } from "@/lib/kernel/zoned"
import type { SeriesDate } from "../schema"
import { type Carrier, findCarrier } from "./carrier"
import { usualDay, usualSlot } from "./dates"

type Entry = Pick<MailedInvitation, "start" | "end" | "title" | "place" | "text">
/** A date at which somebody is expected, as their calendar is to show it. */
export type CalendarDate = Pick<SeriesDate, "startsLocal" | "minutes"> & { readonly entry: Entry }

const commonest = <T>(items: readonly T[], keyOf: (item: T) => string): T =>
  [...groupedBy(items, keyOf).values()].sort((a, b) => b.length - a.length)[0]?.[0] as T

const wordsOf = ({ title, place, text }: Entry): string => JSON.stringify([title, place, text])

/** The dates in the order in which they take place, the one with the commonest hours, and the rule that carries them. */
export function layOutSeries<Dated extends CalendarDate>(
  given: readonly Dated[],
  rule: string,
  zone: Zone,
): Carrier & { dates: Dated[]; usual: Dated } {
  const usual = commonest(given, ({ startsLocal, minutes }) => `${startsLocal.slice(10)} ${minutes}`)
  const dates = [...given].sort((a, b) => a.entry.start - b.entry.start)
  const carried = dates.map((date) => {
    const start = new Date(date.entry.start)
    return {
      usualDay: usualDay(date),
      day: dayOf(start, zone),
      isEarly: timeOf(start, zone) < usual.startsLocal.slice(11),
    }
  })
  return { ...findCarrier(carried, rule), dates, usual }
}

/** Exchange reads a COUNT of three digits (MS-OXCICAL §2.1.3.2.2). */
const LARGEST_COUNT = 999

/**
 * One calendar entry that repeats on exactly these dates. It is worked out afresh for each message, because a new version of an entry
 * replaces all of the old one (RFC 5546 §3.2.2.2).
 */
export function seriesEntry(
  given: readonly CalendarDate[],
  seriesRule: string,
  { zone, isExactAt }: ZoneDefinition,
): Entry & Pick<MailedInvitation, "series"> {
  if (given[0] && given.length === 1) return given[0].entry
  const words = pick(commonest(given, ({ entry }) => wordsOf(entry)).entry, ["title", "place", "text"])
  const { rule, days, ofDates, dates, usual } = layOutSeries(given, seriesRule, zone)
  const wallOf = (day = ""): string => day + usual.startsLocal.slice(10)
  const slotOf = (day?: string): ReturnType<typeof usualSlot> =>
    usualSlot({ startsLocal: wallOf(day), minutes: usual.minutes }, zone)
  const first = slotOf(days[0])
  const changed = dates.flatMap(({ entry }, at) => {
    const { from, gap } = slotOf(ofDates[at])
    const start = toMinutes(new Date(entry.start))
    const end = toMinutes(new Date(entry.end))
    // Calendars disagree about a time at which the clocks change, so such a date is spelt out.
    const isPlain = !gap && first.to - first.from === usual.minutes && start === from && end === from + usual.minutes
    const isUsual = isPlain && isExactAt(entry.start) && isExactAt(entry.end)
    return isUsual && wordsOf(entry) === wordsOf({ ...entry, ...words }) ? [] : { ...entry, of: wallOf(ofDates[at]) }
  })
  const until = new Date(slotOf(days.at(-1)).to * 60_000).toISOString().replace(/[-:]|\.000/g, "")
  const end = days.length > LARGEST_COUNT ? `UNTIL=${until}` : `COUNT=${days.length}`
  return {
    ...words,
    start: first.from * 60_000,
    end: first.to * 60_000,
    series: {
      // Dates are made with weeks that begin on Monday, which is not every calendar's default.
      rule: `${rule};${end}${rule.includes("FREQ=WEEKLY") ? ";WKST=MO" : ""}`,
      startsLocal: wallOf(days[0]),
      leftOut: days.filter((day) => !ofDates.includes(day)).map(wallOf),
      changed,
    },
  }
}
