import { groupedBy } from "@/lib/kernel/grouped"
import { byId, rowAt } from "@/lib/kernel/tables/rows"
import type { Placement } from "../schema/inputs"
import { hindranceOf } from "./fit"
import { guestOfStay, type Placed, type Reach, staysAfter } from "./past-nights"
import { type Lodger, placementOf, type Situation, type StayChanges } from "./situation"

/** Gives these people the nights that they want in the rooms that they have. Somebody whose room is not free is left out. */
export function followInSameRooms(
  lodgers: readonly Lodger[],
  { rooms, tonight }: Situation,
  allStays: readonly Placed[],
  reach: Reach = "tonight",
): StayChanges {
  const inRoom = groupedBy<Placed, string>(allStays, ({ roomId }) => roomId)
  const roomOf = byId(rooms)
  const changes = new Map<string, Placement | null>()
  for (const { person, wanted, stay, stays } of lodgers) {
    if (!stay) continue
    const to = wanted && placementOf(wanted, stay.roomId, stay.pinned)
    const after = staysAfter(stays, to, tonight, reach).map((part) => ({ ...part, participationId: person.id }))
    const othersIn = (roomId: string): Placed[] =>
      (inRoom.get(roomId) ?? []).filter(({ participationId }) => participationId !== person.id)
    const isHindered = (part: Placed): boolean => {
      const guest = { ...guestOfStay(part), stepFree: part.leavesOn > tonight && wanted?.stepFree === true }
      return hindranceOf(guest, rowAt(roomOf, part.roomId), othersIn(part.roomId).map(guestOfStay)) !== null
    }
    if (after.some(isHindered)) continue
    changes.set(person.id, to)
    for (const { roomId } of stays)
      inRoom.set(roomId, [...othersIn(roomId), ...after.filter((part) => part.roomId === roomId)])
  }
  return changes
}
