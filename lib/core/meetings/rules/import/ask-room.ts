import { plainOptions } from "@/lib/core/imports/rules/doubts"
import type { Ask } from "@/lib/core/imports/rules/judge"
import { TYPED } from "@/lib/core/imports/schema/preview"
import { roomTitle } from "@/lib/core/venues/rules/room-title"
import type { RoomDto } from "@/lib/core/venues/schema"
import { findRoom } from "./find-room"

/** `venues`: those in which the user may add a room. */
export type House = {
  readonly rooms: readonly RoomDto[]
  readonly venues: readonly { readonly id: string; readonly name: string }[]
}

/** Of more rooms, only those with the nearest names are offered. Any other can be typed. */
const ALL_OFFERED = 8
const SEATS = ["20", "50", "100", "300"]

function newRoom(ask: Ask, name: string, venues: House["venues"]): string | undefined {
  const asked = { data: { name }, lasting: [] }
  const [only, other] = venues
  const options = venues.map(({ id, name: label }) => ({ id, label }))
  const venueId = other ? ask({ ...asked, key: `room_venue:${name}`, code: "room_venue", options }) : only?.id
  const doubt = { ...asked, code: "room_seats", options: SEATS.map((id) => ({ id, label: id })), typed: true } as const
  let key = `room_seats:${name}`
  let seats = ask({ ...doubt, key })?.replace(TYPED, "")
  // What is no number is asked again.
  while (seats !== undefined && !/^[1-9]\d{0,5}$/.test(seats)) {
    key += "?"
    seats = ask({ ...doubt, key })?.replace(TYPED, "")
  }
  return venueId && seats && `new:${venueId}:${seats}`
}

/**
 * Asks what a room is that the office does not have. The answer is as `readRoomChoice` reads it, and undefined while a question is open.
 * With `mayStay`, its meetings have rooms already, and "" says that they keep them.
 */
export function askRoom(
  ask: Ask,
  { name, nearest }: { name: string; nearest: readonly string[] },
  { rooms, venues }: House,
  mayStay = false,
): string | undefined {
  const place = (room: RoomDto): number => [...nearest, roomTitle(room)].indexOf(roomTitle(room))
  const offered = rooms
    .filter((room) => rooms.length <= ALL_OFFERED || place(room) < nearest.length)
    .sort((a, b) => place(a) - place(b))
  const options = [
    ...offered.map((room) => ({ id: room.id, label: roomTitle(room) })),
    ...plainOptions("noRoom", ...(venues.length > 0 ? ["newRoom"] : []), ...(mayStay ? ["sameRoom"] : [])),
  ]
  const answer = ask({
    key: `room:${name}`,
    code: "room",
    data: { name },
    options,
    lasting: offered.map(({ id }) => id),
    ...(offered.length < rooms.length && { typed: true }),
    ...(mayStay && { assumed: "sameRoom" }),
  })
  if (answer === "newRoom") return newRoom(ask, name, venues)
  if (!answer?.startsWith(TYPED)) return answer === "noRoom" ? "none" : answer === "sameRoom" ? "" : answer
  const typed = answer.slice(TYPED.length)
  const found = findRoom(typed, rooms)
  return (
    found.roomId ??
    askRoom((doubt) => ask({ ...doubt, key: `${doubt.key}?` }), { name, nearest: found.nearest }, { rooms, venues })
  )
}
