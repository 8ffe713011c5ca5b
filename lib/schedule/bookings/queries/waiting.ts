import type { Waiting, WaitingItem } from "@/lib/core/contracts/waiting"
import { groupedBy } from "@/lib/kernel/grouped"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { spanLabel } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { confirmRoom } from "../store/confirmations"
import { decideBooking } from "../store/decide"
import { pendingApprovals, pendingCount } from "./approvals"

/** Requests for rooms. One press approves a single request; a series or a contested room is decided on the page of approvals. */
export const waiting: Waiting = async ({ actor, now, locale, zone }) => {
  if ((await pendingCount(actor, toMinutes(now))) === 0) return []
  const { bookings, meetings } = await pendingApprovals(actor, toMinutes(now))
  const rooms = await db().room.findMany({ select: { id: true, name: true } })
  const t = wordsFor(locale, "bookings")
  const itemOf = (asked: { roomId: string; from: number; to: number; title: string }, by: string) => ({
    code: "room_to_approve",
    due: fromMinutes(Math.max(asked.from, toMinutes(now) + 1)),
    kind: t("waiting.kind"),
    sentence: t("waiting.sentence", { by, room: rooms.find(({ id }) => id === asked.roomId)?.name ?? "" }),
    detail: `${spanLabel(fromMinutes(asked.from), fromMinutes(asked.to), zone, locale)} ${asked.title}`.trim(),
    href: "/rooms/approvals",
    button: t("waiting.approve"),
    marks: "rooms",
  })
  const approval = { approve: true, note: "" }
  const done = t("waiting.approved")
  const ofBookings = [...groupedBy(bookings, ({ id, seriesId }) => seriesId ?? id).values()].flatMap(
    ([first, ...later]): WaitingItem[] => {
      if (!first) return []
      const { id: bookingId, revision } = first
      const item = { ...itemOf(first, first.bookedByName), id: `${bookingId} ${revision}` }
      if (later.length > 0 || first.contested) return [{ ...item, button: t("waiting.decide") }]
      const settle = () => decideBooking(actor, { bookingId, revision, ...approval, whole: false }, now)
      return [{ ...item, press: { done, settle } }]
    },
  )
  const ofMeetings = meetings.map((meeting): WaitingItem => {
    const { eventId, meetingId, revision } = meeting
    const settle = () => confirmRoom(actor, { eventId, meetingId, revision, ...approval }, now)
    return { ...itemOf(meeting, meeting.askedByName), id: `${meetingId} ${revision}`, press: { done, settle } }
  })
  return [...ofBookings, ...ofMeetings]
}
