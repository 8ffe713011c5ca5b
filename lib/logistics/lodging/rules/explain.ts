import { groupedBy } from "@/lib/kernel/grouped"
import type { Guest, GuestRoom } from "../schema/allocation"
import { shareNight } from "./nights"
import type { Reasons } from "./words"

/** For each delegation, one room on each of the floors that it has. */
export function floorsOfGroups<Room extends GuestRoom>(
  guests: readonly Guest[],
  rooms: readonly Room[],
): Map<string, Room[]> {
  const inRoom = groupedBy(guests, ({ roomId }) => roomId)
  const floors = new Map<string, Room[]>()
  for (const room of rooms)
    for (const { group } of inRoom.get(room.id) ?? []) {
      const known = floors.get(group) ?? []
      if (!known.some(({ hotelId, floor }) => hotelId === room.hotelId && floor === room.floor)) known.push(room)
      floors.set(group, known)
    }
  return floors
}

/** Gives the reasons for the room of any of these guests. */
export function explainer(
  guests: readonly Guest[],
  rooms: readonly GuestRoom[],
  nameOf: (id: string) => string,
): (guest: Guest) => Reasons {
  const inRoom = groupedBy(guests, ({ roomId }) => roomId)
  const floors = floorsOfGroups(guests, rooms)
  return (guest) => ({
    ...guest,
    mates: (inRoom.get(guest.roomId) ?? [])
      .filter((other) => other.id !== guest.id && shareNight(other, guest))
      .map(({ id }) => nameOf(id)),
    floors: guest.group === "" ? 0 : (floors.get(guest.group)?.length ?? 0),
  })
}
