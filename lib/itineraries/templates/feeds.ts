import { feedUid } from "@/lib/meetings/rules/exchange/own-feed"
import type { KindLabels } from "@/lib/meetings/schema/kinds"
import { type IcsEntry, writeIcs } from "@/lib/platform/ics"
import type { EventFeed } from "../queries/feeds/event"
import type { PersonFeed } from "../queries/feeds/person"
import type { RoomFeed } from "../queries/feeds/room"
import { type EntryWords, personalEntry } from "./calendar"

export type Feed = EventFeed | RoomFeed | PersonFeed
export type FeedWords = EntryWords & {
  /** Shown instead of a withheld title. */
  taken: string
  kinds: KindLabels
  calendarName: (title: string) => string
}

const lines = (...parts: readonly string[]): string => parts.filter((part) => part !== "").join("\n")

/** A withheld title is replaced, a cancelled meeting says so. */
function titleOf({ title, cancelled }: { title: string; cancelled: boolean }, words: FeedWords): string {
  const shown = title || words.taken
  return cancelled ? words.cancelled(shown) : shown
}

function eventEntries({ lines: meetings, stamp }: EventFeed, words: FeedWords): IcsEntry[] {
  return meetings.map((one) => ({
    uid: feedUid(one.meetingId),
    sequence: one.sequence,
    stamp,
    title: titleOf(one, words),
    kind: words.kinds[one.kind] ?? one.kind,
    start: new Date(one.startsAt),
    end: new Date(one.endsAt),
    cancelled: one.cancelled,
    place: [one.room, one.floor, one.address].filter((part) => part !== "").join(" "),
    text: lines(one.chairText === "" ? "" : words.chair(one.chairText), one.dress, one.note),
  }))
}

const roomEntries = (feed: RoomFeed, words: FeedWords): IcsEntry[] =>
  feed.lines.map((one) => ({
    uid: feedUid(one.id),
    sequence: one.sequence,
    stamp: one.stamp,
    start: one.from,
    end: one.to,
    text: "",
    kind: "",
    title: titleOf(one, words),
    place: feed.title,
    cancelled: one.cancelled,
    tentative: one.tentative,
  }))

function personEntries({ parts, bookings }: PersonFeed, words: FeedWords): IcsEntry[] {
  const own = parts.flatMap(({ participationId, entries, publishedAt }) =>
    entries.map((entry) => personalEntry(participationId, entry, publishedAt, words)),
  )
  const booked = bookings.map((one) => ({
    uid: feedUid(one.id),
    sequence: one.sequence,
    stamp: one.stamp,
    start: one.from,
    end: one.to,
    text: "",
    kind: "",
    title: titleOf(one, words),
    place: one.room,
    cancelled: one.cancelled,
    tentative: one.tentative,
  }))
  return [...own, ...booked]
}

/**
 * A feed as a calendar. UIDs stay the same, every change raises SEQUENCE, and cancelled entries are kept as CANCELLED.
 */
export function feedText(feed: Feed, words: FeedWords): string {
  const name = words.calendarName(feed.title)
  if (feed.kind === "EVENT") return writeIcs(name, eventEntries(feed, words))
  return writeIcs(name, feed.kind === "ROOM" ? roomEntries(feed, words) : personEntries(feed, words))
}
