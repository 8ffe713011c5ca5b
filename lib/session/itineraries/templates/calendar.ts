import { feedUid } from "@/lib/core/meetings/rules/exchange/own-feed"
import { joinParts } from "@/lib/kernel/join-parts"
import type { SomeJoinDetails } from "@/lib/kernel/joining/details"
import { type IcsEntry, writeIcs } from "@/lib/platform/ics"
import type { Billed } from "../rules/billed"
import { placeOf } from "../rules/diff"
import type { Detailed } from "../rules/session-details"
import type { ItineraryEntry } from "../schema"

type CalendarWords = {
  calendarName: string
  openToAll: string
  online: string
  joinText: (entry: SomeJoinDetails) => string
  seat: (seat: NonNullable<ItineraryEntry["seat"]>) => string
  chair: (chair: string) => string
  billed: (line: Billed) => string
  /** The title of a cancelled meeting. Many calendar programs do not show its state. */
  cancelled: (title: string) => string
  /** The title of a meeting the person does not come to. */
  away: (title: string, standing: NonNullable<ItineraryEntry["away" | "bar"]>) => string
}
/** The words of single entries. */
export type EntryWords = Omit<CalendarWords, "calendarName">

export type CalendarInput = {
  participationId: string
  entries: readonly Detailed<ItineraryEntry>[]
  publishedAt: Date
  words: CalendarWords
  /** The address of the person's own page, if phones can reach it. */
  url?: string
  alarmMinutes?: number
}

/** Long enough to get ready and go. */
const ALARM_MINUTES = 60

/** Gives sessions the event's address, if they are all at one venue that has none. */
export const withEventAddress = <Line extends Pick<ItineraryEntry, "venue" | "address" | "remote">>(
  lines: readonly Line[],
  address: string,
): readonly Line[] => {
  const onSite = lines.filter(({ remote }) => !remote)
  return onSite.every((line) => !line.address && line.venue === onSite[0]?.venue)
    ? lines.map((line) => (line.remote ? line : { ...line, address }))
    : lines
}

/** One calendar entry of a person. The UID is the same for a meeting and person in all versions and calendars. */
export const personalEntry = (
  participationId: string,
  entry: Detailed<ItineraryEntry>,
  publishedAt: Date,
  words: EntryWords,
): IcsEntry => ({
  uid: feedUid(`${entry.meetingId}.${participationId}`),
  sequence: entry.sequence,
  stamp: publishedAt,
  start: new Date(entry.startsAt),
  end: new Date(entry.endsAt),
  title: entry.cancelled
    ? words.cancelled(entry.title)
    : entry.away
      ? words.away(entry.title, entry.bar ?? entry.away)
      : entry.title,
  place: joinParts(
    entry.remote
      ? [words.online, (!entry.cancelled && entry.joinUrl) || ""]
      : [placeOf(entry), entry.floor, entry.address],
  ),
  text: describe(entry, words),
  kind: "",
  track: entry.details?.track,
  free: entry.open,
  cancelled: entry.cancelled || entry.away !== undefined,
})

/**
 * One person's calendar (RFC 5545) of a published version. UIDs stay the same in all versions, SEQUENCE counts the
 * versions that changed a line, and meetings that are cancelled, removed or missed are kept as CANCELLED. Times are in UTC. Each meeting
 * reminds before its start and leads to the person's page.
 */
export const calendarOf = ({
  participationId,
  entries,
  publishedAt,
  words,
  url,
  alarmMinutes = ALARM_MINUTES,
  shifts = [],
}: CalendarInput & { readonly shifts?: readonly IcsEntry[] }): string =>
  writeIcs(words.calendarName, [
    ...entries.map((entry) => ({ ...personalEntry(participationId, entry, publishedAt, words), url, alarmMinutes })),
    ...shifts,
  ])

/** The lines about a session that are the same for all its readers. */
export const sessionLines = (
  { chairText, dress, note, details }: Detailed<Pick<ItineraryEntry, "chairText" | "dress" | "note">>,
  words: EntryWords,
): string[] =>
  [
    ...(details?.people.map(words.billed) ?? [chairText && words.chair(chairText)]),
    dress,
    note,
    details?.description ?? "",
  ].filter((line) => line !== "")

const describe = (entry: Detailed<ItineraryEntry>, words: EntryWords): string =>
  [
    entry.cancelled ? "" : words.joinText(entry),
    entry.open ? words.openToAll : "",
    entry.seat ? words.seat(entry.seat) : "",
    ...sessionLines(entry, words),
  ]
    .filter((line) => line !== "")
    .join("\n")
