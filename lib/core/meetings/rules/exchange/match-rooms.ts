import { roomTitle } from "@/lib/core/venues/rules/room-title"
import type { RoomDto } from "@/lib/core/venues/schema"
import { findRoom } from "../import/find-room"

/** The user's choice for a room that does not exist yet. */
type RoomChoice =
  | { kind: "room"; roomId: string }
  | { kind: "none" }
  | { kind: "new"; venueId: string; capacity: number; isAssumed?: true }

/**
 * A room named in the file but unknown here, with the number of its meetings. `key` identifies it among the choices.
 */
export type UnknownRoom = {
  key: string
  name: string
  count: number
  /** The rooms with the most similar names. */
  nearest: readonly string[]
  choice: RoomChoice | null
}

/** `waiting`: new meetings that cannot be imported before a choice is made. Known meetings keep their room. */
export type AskedRoom = UnknownRoom & { waiting: number }

/** What a room name in the file leads to: an existing room, a new room, no room, or no decision yet. */
export type RoomMatch =
  | { kind: "room"; roomId: string }
  | { kind: "none" }
  | { kind: "new"; key: string; name: string }
  | { kind: "undecided"; name: string }

/** Reads an answer: "none", "new:<venue>:<seats>" or the id of a room. Null when invalid. */
export function readRoomChoice(text: string | undefined, rooms: readonly RoomDto[]): RoomChoice | null {
  if (text === undefined) return null
  if (text === "none") return { kind: "none" }
  const made = /^new:([^:]{1,40}):([1-9]\d{0,5})(:assumed)?$/.exec(text)
  if (made)
    return { kind: "new", venueId: made[1] ?? "", capacity: Number(made[2]), ...(made[3] ? { isAssumed: true } : {}) }
  return rooms.some(({ id }) => id === text) ? { kind: "room", roomId: text } : null
}

/**
 * Finds every room named in the file, by venue and room, or by room alone when the name is unique. Unknown rooms wait
 * for the user's choice and are never dropped silently.
 */
export function matchRooms(
  names: readonly string[],
  rooms: readonly RoomDto[],
  choices: Readonly<Record<string, string>>,
): { meant: ReadonlyMap<string, RoomMatch>; unknown: UnknownRoom[] } {
  const meant = new Map<string, RoomMatch>([["", { kind: "none" }]])
  const unknown = new Map<string, UnknownRoom>()
  for (const name of names) {
    const waiting = unknown.get(name)
    if (waiting) unknown.set(name, { ...waiting, count: waiting.count + 1 })
    if (meant.has(name)) continue
    const found = findRoom(name, rooms)
    if (found.roomId !== null) {
      meant.set(name, { kind: "room", roomId: found.roomId })
      continue
    }
    const key = `room:${unknown.size}`
    const choice = readRoomChoice(choices[key], rooms)
    unknown.set(name, { key, name, count: 1, nearest: found.nearest, choice })
    meant.set(
      name,
      choice === null ? { kind: "undecided", name } : choice.kind === "new" ? { kind: "new", key, name } : choice,
    )
  }
  return { meant, unknown: [...unknown.values()] }
}

/** The id of a room, or the key of one that is still to be made. Null for none and for an open question. */
export const matchedRoomId = (meant: RoomMatch): string | null =>
  meant.kind === "room" ? meant.roomId : meant.kind === "new" ? meant.key : null

/** The name of the chosen room, or of the new one; "" for none. */
export function matchedRoomTitle(meant: RoomMatch, rooms: readonly RoomDto[]): string {
  if (meant.kind === "none") return ""
  if (meant.kind !== "room") return meant.name
  const room = rooms.find(({ id }) => id === meant.roomId)
  return room ? roomTitle(room) : ""
}

/** Stands for the id of the venue without a name, which is created with its first room. */
export const UNNAMED_VENUE = "unnamed"
