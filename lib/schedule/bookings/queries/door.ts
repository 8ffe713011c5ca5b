import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import type { SystemActor } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import type { RoomEntry } from "../schema"
import { publishedTitles } from "./published-titles"
import { roomFacts } from "./room-facts"
import { roomsWeek } from "./week"

/** An entry on the door page. `title` is "" when confidential or not published yet. */
export type DoorEntry = {
  /** The id of a booking; null for other entries. */
  bookingId: string | null
  kind: "BOOKING" | "MEETING" | "CLOSURE"
  title: string
  from: number
  to: number
  contact: string
  arrived: boolean
  waiting: boolean
}
export type DoorView = {
  roomId: string
  room: string
  zone: string
  now: number
  current: DoorEntry | null
  /** What follows, until the end of the next day. */
  next: DoorEntry[]
  /**
   * The room is free until then (before the set-up of the next entry). Null when it is taken now, or when nothing
   * follows.
   */
  freeUntil: number | null
  freeAfterMinutes: number
}

/** The door page has no user. It may see what is in the room, but no confidential titles. */
const DOOR: SystemActor = { kind: "system", name: "door" }
const AHEAD = 2 * 1440

/**
 * What is in a room now and next, for the page at its door; null when there is no such room. There is no permission
 * check: the link itself is the permission. Because everybody can read the page, meetings of an event appear with their
 * published title. Unpublished meetings have the title "".
 */
export async function doorView(roomId: string, at: Date): Promise<DoorView | null> {
  const room = (await roomFacts([roomId])).get(roomId)
  if (!room) return null
  const now = toMinutes(at)
  const { zone } = await officeSettingsOf()
  const standing = await roomsWeek(DOOR, now, now + AHEAD, [roomId])
  const published = await publishedTitles(
    standing.flatMap(({ kind, id, publishedFor }) => (kind === "MEETING" ? [publishedFor ?? id] : [])),
  )
  const titleOf = ({ kind, id, publishedFor, title, booking }: RoomEntry): string =>
    kind === "MEETING" ? (published.get(publishedFor ?? id) ?? "") : booking?.confidential ? "" : title
  const entries = standing.map((entry) => ({
    entry,
    shown: {
      bookingId: entry.booking?.id ?? null,
      kind: entry.kind,
      title: titleOf(entry),
      from: entry.from,
      to: entry.to,
      contact: entry.booking && !entry.booking.confidential ? entry.booking.bookedByName : "",
      arrived: entry.booking?.arrived ?? false,
      waiting: entry.booking?.status === "REQUESTED",
    } satisfies DoorEntry,
  }))
  const current = entries.find(({ entry }) => entry.from <= now && entry.to > now)?.shown ?? null
  const following = entries.filter(({ entry }) => entry.from > now)
  const [first] = following
  return {
    roomId,
    room: room.title,
    zone,
    now,
    current,
    next: following.map(({ shown }) => shown),
    freeUntil: current || !first ? null : first.entry.from - first.entry.setUpMinutes,
    freeAfterMinutes: room.freeAfterMinutes,
  }
}
