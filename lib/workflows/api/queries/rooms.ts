import { z } from "zod"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { roomsFor } from "@/lib/core/venues/queries/rooms"
import type { Actor } from "@/lib/kernel/actor"
import { clockText, DAY } from "@/lib/kernel/day-minutes"
import { groupedBy } from "@/lib/kernel/grouped"
import { fromMinutes, type Interval, toMinutes } from "@/lib/kernel/interval"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { db } from "@/lib/platform/db"
import { mayDecide } from "@/lib/schedule/bookings/policy"
import { bookingDtos } from "@/lib/schedule/bookings/queries/dto"
import { roomFacts } from "@/lib/schedule/bookings/queries/room-facts"
import { standingHolds } from "@/lib/schedule/bookings/queries/standing"
import { freeTimesOf } from "../rules/times"
import { during } from "../schema/common"
import {
  bookingFilter,
  bookingRow,
  type freeTimesInput,
  MOST_FREE_DAYS,
  roomRow,
  USUAL_FREE_DAYS,
} from "../schema/rooms"
import { among, collection, inOrderOf } from "./collection"

const timesOf = ({ from, to }: Interval) => ({
  startsAt: fromMinutes(from).toISOString(),
  endsAt: fromMinutes(to).toISOString(),
})

export const rooms = collection({
  table: "Room",
  path: "/rooms",
  area: "rooms",
  names: ["Room", "Rooms"],
  description: "The rooms of the office.",
  row: roomRow,
  filter: z.object({}),
  read: async ({ actor }, slice) =>
    inOrderOf(await db().room.findMany({ ...slice, select: { id: true } }), await roomsFor(actor)).map((room) => ({
      ...pick(room, ["id", "name", "address", "floor", "capacity", "setUpMinutes", "clearAwayMinutes"]),
      venue: room.venueName,
      equipment: [...room.equipment],
      opensAt: clockText(room.opensAt),
      closesAt: clockText(room.closesAt),
      workdaysOnly: room.openDays === "WORKDAYS",
      bookable: room.bookable ?? true,
      needsApproval: room.needsApproval ?? false,
    })),
})

/** When the actor can book which room, earliest first. Refusals: no_such_room, and bad_input for a period that is none or too long. */
export async function freeTimesFor(
  actor: Actor,
  input: z.output<typeof freeTimesInput>,
  now: Date,
): Promise<Outcome<unknown>> {
  const start = Math.ceil(Number(input.from ?? now) / 60_000)
  const end = input.to ? toMinutes(input.to) : start + USUAL_FREE_DAYS * DAY
  if (end < start || end - start > MOST_FREE_DAYS * DAY) return refuse({ code: "bad_input", fields: ["to"] })
  const roomIds = (await roomsFor(actor)).map(({ id }) => id).filter((id) => id === (input.roomId ?? id))
  if (input.roomId && roomIds.length === 0) return refuse({ code: "no_such_room" })
  const whole = { from: Math.max(start, toMinutes(now) + 1), to: end }
  // A day on either side is more than any set-up or clear-away.
  const holds = groupedBy(await standingHolds({ roomIds, from: start - DAY, to: end + DAY }), ({ roomId }) => roomId)
  const office = await officeSettingsOf()
  const free = [...(await roomFacts(roomIds)).values()]
    .filter((room) => room.bookable || mayDecide(actor, room.keeperId))
    .flatMap((room) =>
      freeTimesOf(room, holds.get(room.id) ?? [], whole, office).map((time) => ({ ...time, roomId: room.id })),
    )
    .filter(({ from, to }) => to - from >= input.minutes)
    .sort((a, b) => a.from - b.from || roomIds.indexOf(a.roomId) - roomIds.indexOf(b.roomId))
  return accept({ data: free.map((time) => ({ roomId: time.roomId, ...timesOf(time) })) })
}

export const bookings = collection({
  table: "Booking",
  path: "/bookings",
  area: "rooms",
  names: ["Booking", "Bookings"],
  description: "Bookings of rooms, also cancelled ones. Meetings hold rooms too, and are listed apart.",
  row: bookingRow,
  filter: bookingFilter,
  hasExternalIds: true,
  read: async ({ actor }, slice, { roomId, ...period }) => {
    const where = { ...slice.where, roomId, ...during(period) }
    const ids = await db().booking.findMany({ ...slice, where, select: { id: true } })
    return inOrderOf(ids, await bookingDtos(actor, among(ids))).map((booking) => {
      const named = (required: boolean): string[] =>
        booking.people.filter((person) => person.required === required).map(({ personId }) => personId)
      return {
        ...pick(booking, [
          "id",
          "roomId",
          "title",
          "status",
          "note",
          "expected",
          "confidential",
          "seriesId",
          "revision",
        ]),
        ...timesOf(booking),
        personIds: named(true),
        optionalPersonIds: named(false),
        bookedBy: booking.bookedByName,
      }
    })
  },
})
