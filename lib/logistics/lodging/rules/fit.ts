import { groupedBy } from "@/lib/kernel/grouped"
import { dayAfter } from "@/lib/kernel/when/days"
import type { Allocation, Guest, GuestRoom, Hindrance, Shortage } from "../schema/allocation"
import { nightsOf, shareNight, sleepsOn } from "./nights"

/** They would share a room, but cannot until their sex is known. They may be given a room alone, and none is proposed. */
export const lacksSex = ({ sex, single }: Guest): boolean => sex === null && !single

/** Why the guest cannot have the room in which `others` are. Null when they can. */
export function hindranceOf(guest: Guest, room: GuestRoom, others: readonly Guest[]): Hindrance | null {
  if (guest.stepFree && !room.stepFree) return { cause: "not_step_free" }
  const mates = others.filter((other) => other.id !== guest.id && shareNight(other, guest))
  const taken = room.taken?.filter((nights) => shareNight(nights, guest)) ?? []
  // Nothing gets worse on a night on which nobody arrives.
  const arrivals = [guest, ...mates, ...taken].map(({ arrivesOn }) => arrivesOn).filter((day) => day >= guest.arrivesOn)
  for (const night of arrivals.sort()) {
    const there = mates.filter((other) => sleepsOn(other, night))
    if (taken.some((nights) => sleepsOn(nights, night))) return { cause: "other_event", night }
    if (there.length > 0 && lacksSex(guest)) return { cause: "no_sex" }
    if (there.some(({ single, sex }) => single || sex === null)) return { cause: "has_single", night }
    if (there.length > 0 && guest.single) return { cause: "needs_single", night }
    if (there.some(({ sex }) => sex !== guest.sex)) return { cause: "other_sex", night }
    if (there.length >= room.beds) return { cause: "room_full", night }
  }
  return null
}

/** The guests of an allocation by the id of their room. */
const guestsByRoom = (guests: readonly Guest[], allocation: Allocation): Map<string | undefined, Guest[]> =>
  groupedBy(guests, ({ id }) => allocation.get(id))

function shortageOf(guest: Guest, rooms: readonly GuestRoom[], inRoom: (room: GuestRoom) => Guest[]): Shortage {
  if (lacksSex(guest)) return { cause: "no_sex" }
  if (rooms.length === 0) return { cause: "no_rooms" }
  const suitable = rooms.filter(({ stepFree }) => stepFree || !guest.stepFree)
  if (suitable.length === 0) return { cause: "no_step_free_room" }
  for (const night of nightsOf(guest)) {
    const oneNight = { ...guest, arrivesOn: night, leavesOn: dayAfter(night, 1) }
    if (suitable.some((room) => !hindranceOf(oneNight, room, inRoom(room)))) continue
    if (guest.stepFree) return { cause: "step_free_full", night }
    if (guest.single) return { cause: "no_empty_room", night }
    const spare = suitable.some((room) => {
      const sleeping = inRoom(room).filter((other) => sleepsOn(other, night)).length
      return sleeping > 0 && sleeping < room.beds
    })
    return { cause: spare ? "beds_of_others" : "beds_full", night }
  }
  return { cause: "no_one_room" }
}

/** For each guest whom the allocation leaves out, by id, what is lacking. */
export function shortagesOf(
  guests: readonly Guest[],
  rooms: readonly GuestRoom[],
  allocation: Allocation,
): Map<string, Shortage> {
  const byRoom = guestsByRoom(guests, allocation)
  const ofKind = new Map<string, Shortage>()
  return new Map(
    (byRoom.get(undefined) ?? []).map((guest) => {
      const kind = [guest.sex, guest.single, guest.stepFree, guest.arrivesOn, guest.leavesOn].join()
      const shortage = ofKind.get(kind) ?? shortageOf(guest, rooms, ({ id }) => byRoom.get(id) ?? [])
      ofKind.set(kind, shortage)
      return [guest.id, shortage]
    }),
  )
}
