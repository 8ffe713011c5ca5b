import { z } from "zod"
import { bookingDtos } from "@/lib/bookings/queries/dto"
import { roomFacts } from "@/lib/bookings/queries/room-facts"
import { standingHolds } from "@/lib/bookings/queries/standing"
import { holdWithMargins } from "@/lib/bookings/rules/facts"
import { clockText } from "@/lib/kernel/day-minutes"
import { fromMinutes, type Interval, toMinutes } from "@/lib/kernel/interval"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { officeSettingsOf } from "@/lib/office/queries/settings"
import { db } from "@/lib/platform/db"
import { roomsFor } from "@/lib/venues/queries/rooms"
import { freeTimesOf } from "../rules/times"
import { during } from "../schema/common"
import { bookingFilter, bookingRow, type freeTimesAsk, roomRow } from "../schema/rooms"
import { collection } from "./collection"

const timesOf = ({ from, to }: Interval) => ({ startsAt: fromMinutes(from).toISOString(), endsAt: fromMinutes(to).toISOString() })

/** Rows that a query has read in an order of its own, in that of `ids`. */
export function inOrderOf<Row extends { id: string }>(ids: readonly { id: string }[], rows: readonly Row[]): Row[] {
  const byId = new Map(rows.map((row) => [row.id, row]))
  return ids.flatMap(({ id }) => byId.get(id) ?? [])
}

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

/** When a room can be booked, from now on. Every account may know. Refuses no_such_room. */
export async function freeTimesIn(roomId: string, ask: z.output<typeof freeTimesAsk>, now: Date): Promise<Outcome<unknown>> {
  const room = (await roomFacts([roomId])).get(roomId)
  if (!room) return refuse({ code: "no_such_room" })
  const whole = { from: Math.ceil(Math.max(Number(ask.from), Number(now)) / 60_000), to: toMinutes(ask.to) }
  const holds = await standingHolds({ roomIds: [roomId], ...holdWithMargins(room, whole) })
  const free = freeTimesOf(room, holds, whole, await officeSettingsOf())
  return accept({ data: free.filter(({ from, to }) => to - from >= ask.minutes).map(timesOf) })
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
    return inOrderOf(ids, await bookingDtos(actor, { id: { in: ids.map(({ id }) => id) } })).map((booking) => {
      const named = (required: boolean): string[] =>
        booking.people.filter((person) => person.required === required).map(({ personId }) => personId)
      return {
        ...pick(booking, ["id", "roomId", "title", "status", "note", "expected", "confidential", "seriesId", "revision"]),
        ...timesOf(booking),
        personIds: named(true),
        optionalPersonIds: named(false),
        bookedBy: booking.bookedByName,
      }
    })
  },
})
