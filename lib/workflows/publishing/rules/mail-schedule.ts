import type { Translator } from "next-intl"
import { venueAddresses } from "@/lib/core/branding/rules/addresses"
import type { Branding } from "@/lib/core/branding/schema"
import type { MailDay, MailRow } from "@/lib/core/branding/schema/mail"
import { datesText } from "@/lib/core/events/rules/days"
import type { MailWords } from "@/lib/core/notices/rules/compose"
import { groupedBy } from "@/lib/kernel/grouped"
import { phrases, withRemark } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { Recent } from "@/lib/kernel/recent"
import { dayLabel, fullDayLabel, spanLabel, timeLabel } from "@/lib/kernel/zoned"
import { seatWords } from "@/lib/session/itineraries/rules/change-words"
import { placeOf } from "@/lib/session/itineraries/rules/diff"
import { publicEntries } from "@/lib/session/itineraries/rules/itineraries"
import { findMainVenue } from "@/lib/session/itineraries/rules/main-venue"
import { joinLines, joinText, markRoomOnly } from "@/lib/session/itineraries/rules/online"
import type { ItineraryEntry, PlanSnapshot } from "@/lib/session/itineraries/schema"
import { chooseEssentials, comingEntries, findBreakIds, memoizeWording, remarksOf } from "./essentials"
import { calendarWriter } from "./mail-calendar"

type Wording = { readonly locale: Locale; readonly t: Translator<"notices">; readonly changes: Translator<"changes"> }

/** A mail lists so many rows of a schedule, and breaks only among a few. */
const MAIL_ROWS = { most: 30, withBreaks: 12 } as const
/** Characters of a session's note in a schedule of several. */
const LONGEST_NOTE = 300

export type ScheduleWords = Pick<MailWords, "title" | "subtitle" | "summary" | "days" | "more" | "calendar">
export type ScheduleWriter = (participationId: string, entries: readonly ItineraryEntry[]) => ScheduleWords

type Start = { readonly label: string; readonly fullDay: string; readonly time: string }

/** Sessions that are open to all and begin together share a row. */
const rowsOf = (entries: readonly ItineraryEntry[]): ItineraryEntry[][] => [
  ...groupedBy(entries, ({ open, startsAt, meetingId }) => (open ? startsAt : meetingId)).values(),
]

/** An open session is not offered to somebody who is expected elsewhere for all of it. */
function withoutRivals(entries: readonly ItineraryEntry[]): ItineraryEntry[] {
  const assigned = entries.filter(({ open }) => !open)
  return entries.filter(
    ({ open, startsAt, endsAt }) => !open || !assigned.some((own) => own.startsAt === startsAt && own.endsAt >= endsAt),
  )
}

type RowParts = {
  readonly startOf: (entry: ItineraryEntry) => Start
  readonly roomOf: (entry: ItineraryEntry) => string
  readonly hasLinks: boolean
}

/** Words one session, or several parallel ones, as a row of a mail's schedule. */
function rowWriter(
  { startOf, roomOf, hasLinks }: RowParts,
  { locale, t, changes }: Wording,
): (parallel: readonly ItineraryEntry[]) => MailRow {
  return (parallel) => {
    const entry = parallel[0] as ItineraryEntry
    const { time } = startOf(entry)
    if (parallel.length > 1) {
      const detail = parallel
        .map((session) =>
          [withRemark(session.title, roomOf(session), locale), joinText(session, changes)].filter(Boolean).join("\n"),
        )
        .join("\n")
      return { time, title: t("mail.parallel"), detail }
    }
    const note = [...remarksOf(entry, t).join(" · ")]
    return {
      time,
      title: entry.title,
      detail: [roomOf(entry), entry.seat && seatWords(entry.seat, changes), joinText(entry, changes)]
        .filter(Boolean)
        .join(" · "),
      note:
        (hasLinks && note.length > LONGEST_NOTE ? [...note.slice(0, LONGEST_NOTE), "…"] : note).join("") || undefined,
    }
  }
}

/** Adds the coming sessions that somebody has chosen and that are cancelled, or their schedule would only have a gap. */
function withLostChoices(
  plan: PlanSnapshot,
  now: Date,
  t: Translator<"notices">,
  write: ScheduleWriter,
): ScheduleWriter {
  const lostIds = new Set(
    plan.meetings.filter(({ cancelled, live }) => cancelled && live?.optionIds.length).map(({ id }) => id),
  )
  if (lostIds.size === 0) return write
  return (participationId, entries) => {
    const words = write(participationId, entries)
    const lost = entries
      .filter(
        ({ meetingId, removed, open, endsAt }) => lostIds.has(meetingId) && !removed && !open && new Date(endsAt) > now,
      )
      .map(({ title }) => t("mail.lostChoice", { title }))
    return lost.length > 0 ? { ...words, summary: [...(words.summary ?? []), ...lost] } : words
  }
}

/**
 * Words people's coming sessions for a mail: when and where they are first expected, the essentials by day, and the entries of the
 * calendar file. Without `hasLinks` no page lists the rest, so nothing is left out.
 */
export function scheduleWriter(
  { plan, now, hasLinks }: { readonly plan: PlanSnapshot; readonly now: Date; readonly hasLinks: boolean },
  branding: Pick<Branding, "address">,
  { locale, t, changes }: Wording,
): ScheduleWriter {
  const { zone, title } = plan.event
  const sessions = publicEntries(plan).filter(({ cancelled, room }) => !cancelled && room)
  const mainVenue = findMainVenue(plan)
  const addresses = venueAddresses(branding, mainVenue, sessions)
  const subtitle = [datesText(plan.event, locale), mainVenue].filter(Boolean).join(" · ")
  const breakIds = findBreakIds(plan)
  // Thousands share each session, and formatting a date is slow.
  const starts = new Recent<Start>(1000)
  const startOf = ({ startsAt }: ItineraryEntry): Start => {
    const known = starts.get(startsAt)
    if (known) return known
    const at = new Date(startsAt)
    return starts.set(startsAt, {
      label: dayLabel(at, zone, locale),
      fullDay: fullDayLabel(at, zone, locale),
      time: timeLabel(at, zone, locale),
    })
  }
  /** A session without a room, such as registration in a lobby, is at the venue of the next one that has a room. */
  const whereFirst = (entries: readonly ItineraryEntry[]): string => {
    if (entries[0]?.remote) return changes("online")
    const { venue = mainVenue } = entries.find(({ room }) => room) ?? {}
    const room = entries[0]?.room ?? ""
    return phrases([room ? placeOf({ venue, room }) : venue, addresses.get(venue) ?? ""], locale)
  }
  /** Away from the main venue, the address stands beside each session. */
  const roomOf = (entry: ItineraryEntry): string =>
    markRoomOnly(
      entry,
      !entry.remote && (entry.venue === mainVenue || !entry.room) ? entry.room : whereFirst([entry]),
      changes,
    )
  const wordRow = memoizeWording(rowWriter({ startOf, roomOf, hasLinks }, { locale, t, changes }))
  const wordRows = (own: readonly ItineraryEntry[]): MailRow[] => rowsOf(own).map(wordRow)
  const calendarOf = calendarWriter({ plan, now }, { wordRows, whereFirst }, { locale, t, changes })
  return withLostChoices(plan, now, t, (participationId, entries) => {
    const coming = withoutRivals(comingEntries(entries, now))
    const [first] = coming
    if (!first) return { title, subtitle, calendar: [] }
    const calendar = calendarOf(participationId, entries)
    const { fullDay: day, time } = startOf(first)
    if (coming.length === 1) {
      const hours = spanLabel(new Date(first.startsAt), new Date(first.endsAt), zone, locale)
      const seat = first.seat && t("meeting.seat", { seat: seatWords(first.seat, changes) })
      const { description } = plan.meetings.find(({ id }) => id === first.meetingId) ?? {}
      const name = first.title !== title && plan.meetings.length > 1 && first.title
      const summary = [
        t("mail.hours", { day, hours }),
        name,
        whereFirst(coming),
        ...joinLines(first, changes),
        seat,
        ...remarksOf(first, t),
        description,
      ]
      return { title, subtitle, calendar, summary: summary.filter((line): line is string => Boolean(line)) }
    }
    const all = rowsOf(coming)
    const isBreak = (row: readonly ItineraryEntry[]): boolean => row.every(({ meetingId }) => breakIds.has(meetingId))
    const worthwhile = all.length > MAIL_ROWS.withBreaks ? all.filter((row, at) => at === 0 || !isBreak(row)) : all
    const shown = hasLinks ? chooseEssentials(worthwhile, MAIL_ROWS.most, (row) => (row[0]?.open ? 1 : 0)) : all
    const days = Array.from(
      groupedBy(shown, (row) => startOf(row[0] ?? first).label),
      ([label, rows]): MailDay => ({ label, rows: rows.map(wordRow) }),
    )
    const mainAddress =
      coming.find(({ room, remote }) => room || remote)?.venue !== mainVenue && addresses.get(mainVenue)
    const elsewhere =
      mainAddress && coming.some(({ venue }) => venue === mainVenue)
        ? [t("published.venueAddress", { venue: mainVenue, address: mainAddress })]
        : []
    const count = worthwhile.flat().length - shown.flat().length
    return {
      title,
      subtitle,
      calendar,
      days,
      summary: [t("mail.from", { day, time }), whereFirst(coming)].filter(Boolean),
      more: [...elsewhere, ...(count > 0 ? [t("published.moreSessions", { count })] : [])].join("\n") || undefined,
    }
  })
}
