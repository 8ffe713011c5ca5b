import { type EventHead, isSmallMeeting } from "@/lib/core/events/schema"
import type { Locale } from "@/lib/kernel/locale"
import type { Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { goesOn } from "../rules/open-end"
import { laterDates, overviewLines } from "../rules/overview"
import type { LaterDates } from "../schema"
import { loadOwnDates } from "./own-dates"
import { loadSeries } from "./series"

/** `personId`: only the dates at which they are expected, as they attend them. */
type SeriesLines = (locale: Locale, personId?: string) => LaterDates

/**
 * Words the later dates of a meeting's series for its notices. They are stated whole, so one notice tells any change of them.
 * Callers check permissions.
 */
export async function loadSeriesLines(tx: Tx, event: EventHead): Promise<SeriesLines> {
  const series = isSmallMeeting(event) ? await loadSeries(tx, event.id) : null
  if (!series) return () => ({ dates: [], lines: [] })
  const later = laterDates(series, event.id)
  const datesOf = await loadOwnDates(tx, later)
  const known = new Map<string, readonly string[]>()
  return (locale, personId) => {
    const own = personId ? datesOf(personId) : later
    const t = wordsFor(locale, "series")
    if (own.length === 0) return { dates: [], lines: [t(later.length > 0 ? "overview.noneForYou" : "overview.none")] }
    const key = `${locale} ${own.map(({ meeting }) => [meeting.id, meeting.from, meeting.to, meeting.place])}`
    const wording = { zone: event.zone, locale, t, bookings: wordsFor(locale, "bookings") }
    const staysOn = goesOn(series) && own.at(-1)?.id === later.at(-1)?.id
    const lines = known.get(key) ?? overviewLines(own, { rule: series.rule, goesOn: staysOn }, wording)
    known.set(key, lines)
    return { dates: own.map(({ meeting }) => meeting), lines }
  }
}

/** Whether another date of this event's series was published after `since`. Callers check permissions. */
export const hasSeriesChangedSince = async (tx: Tx, eventId: string, since: Date): Promise<boolean> =>
  (await tx.planVersion.count({
    where: {
      publishedAt: { gt: since },
      eventId: { not: eventId },
      event: { seriesDate: { series: { dates: { some: { eventId } } } } },
    },
  })) > 0
