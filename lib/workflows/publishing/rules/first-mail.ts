import type { Translator } from "next-intl"
import type { EventHead } from "@/lib/core/events/schema"
import type { Locale } from "@/lib/kernel/locale"
import { dayAndTime, fullDayLabel, instantOf } from "@/lib/kernel/zoned"
import { placeOf } from "@/lib/session/itineraries/rules/diff"
import type { ItineraryEntry } from "@/lib/session/itineraries/schema"

/** The next meeting that somebody has to come to. */
export const nextEntry = (entries: readonly ItineraryEntry[], now: Date): ItineraryEntry | undefined =>
  entries.find(({ cancelled, away, startsAt }) => !cancelled && !away && new Date(startsAt) > now)

/** The days of an event, as the first mail names them. */
export function datesLine({ startsOn, endsOn, zone }: EventHead, locale: Locale, t: Translator<"notices">): string {
  const label = (day: string): string => fullDayLabel(instantOf(day, "12:00", zone) ?? new Date(day), zone, locale)
  return startsOn === endsOn
    ? t("published.day", { day: label(startsOn) })
    : t("published.days", { from: label(startsOn), to: label(endsOn) })
}

/** When and where somebody has to be first, so that the mail can be acted on without their page. */
export function firstMeetingLines(
  first: ItineraryEntry,
  zone: string,
  locale: Locale,
  t: Translator<"notices">,
): string[] {
  return [
    t("published.firstMeeting", { title: first.title, time: dayAndTime(new Date(first.startsAt), zone, locale) }),
    t("published.place", { place: first.room ? placeOf(first) : t("meeting.placeOpen") }),
  ]
}
