import { inOnlyOne } from "@/lib/kernel/in-only-one"
import type { WebhookKind, WebhookNews } from "../schema/kinds"

type Meeting = {
  readonly id: string
  readonly startsAt: string | null
  readonly endsAt: string | null
  readonly roomId: string | null
  readonly otherRoomIds?: readonly string[]
  readonly cancelled: boolean
}
type Seat = { readonly seatId: string; readonly participationId: string }
type Plan = {
  readonly meetings: readonly Meeting[]
  readonly seating: readonly { readonly meetingId: string; readonly seats: readonly Seat[] }[]
}

const byId = (plan: Plan | null): Map<string, Meeting> =>
  new Map(plan?.meetings.filter(({ cancelled }) => !cancelled).map((meeting) => [meeting.id, meeting]))

const seatsOf = (plan: Plan | null, id: string): string =>
  (plan?.seating.find(({ meetingId }) => meetingId === id)?.seats ?? [])
    .map(({ seatId, participationId }) => `${seatId} ${participationId}`)
    .sort()
    .join()

type MeetingKind = Extract<WebhookKind, `meeting.${"published" | "moved" | "cancelled" | "seats_changed"}`>

/** What a published version tells, compared with the one before. Meetings are compared by id, so a move is never a cancellation. */
export function publishedNews(eventId: string, version: number, before: Plan | null, after: Plan): WebhookNews[] {
  const earlier = byId(before)
  const later = byId(after)
  const news: WebhookNews[] = [{ kind: "event.published", data: { eventId, version } }]
  const tell = (kind: MeetingKind, meetingId: string): void =>
    void news.push({ kind, data: { eventId, meetingId, version } })
  for (const { id, startsAt, endsAt, roomId, otherRoomIds } of later.values()) {
    const old = earlier.get(id)
    // A heading has no time, and is no meeting.
    if (!old?.startsAt) {
      if (startsAt) tell("meeting.published", id)
      continue
    }
    const isRelocated = old.roomId !== roomId || inOnlyOne(old.otherRoomIds, otherRoomIds).length > 0
    if (old.startsAt !== startsAt || old.endsAt !== endsAt || isRelocated) tell("meeting.moved", id)
    if (seatsOf(before, id) !== seatsOf(after, id)) tell("meeting.seats_changed", id)
  }
  for (const { id, startsAt } of earlier.values()) if (startsAt && !later.has(id)) tell("meeting.cancelled", id)
  return news
}
