"use client"

import { useAddressChoice } from "@/components/ui/use-address-choice"
import type { SeatingPerson, SeatingSeat } from "@/lib/seating/schema"
import type { PlaceIndex } from "@/lib/seating/schema/placing"
import type { Hand } from "./hand/make-hand"

/** The delegation of the selected person, if they have a seat; otherwise null. */
export const groupOfSelected = (
  selectedId: string | null,
  index: PlaceIndex,
  people: ReadonlyMap<string, SeatingPerson>,
): string | null =>
  selectedId !== null && index.placeOf.has(selectedId) ? (people.get(selectedId)?.groupId ?? null) : null

/**
 * 整团: highlights and selects a delegation from the legend, or picks up the whole delegation with the selected person
 * first.
 */
export function useGroup(
  seats: readonly SeatingSeat[],
  index: PlaceIndex,
  people: ReadonlyMap<string, SeatingPerson>,
  hand: Hand,
) {
  const [asked, setAsked] = useAddressChoice<string>("group", "")
  const only = asked === "" ? null : asked
  const seatsOf = (ids: readonly string[]): string[] => ids.flatMap((id) => index.placeOf.get(id)?.seatId ?? [])
  const membersOf = (groupId: string): string[] =>
    seats.flatMap((seat) => (people.get(seat.participationId)?.groupId === groupId ? [seat.participationId] : []))
  const areaOf = (id: string): string | undefined => index.seatOf.get(index.placeOf.get(id)?.seatId ?? "")?.area

  const choose = (chosen: string | null) => {
    setAsked(chosen ?? "")
    if (chosen === null) hand.select(null)
    else hand.choose(seatsOf(membersOf(chosen)), { add: false })
  }
  const carry = () => {
    const { selectedId } = hand.store.get()
    const groupId = groupOfSelected(selectedId, index, people)
    const lead = people.get(selectedId ?? "")
    if (!lead || groupId === null) return
    // Members on the stage stay there. Only those who sit together move.
    const together = membersOf(groupId).filter((id) => id !== lead.id && areaOf(id) === areaOf(lead.id))
    const ids = [lead.id, ...together]
    hand.choose(seatsOf(ids), { add: false })
    hand.pickUp(lead.id, ids)
  }
  return { only, choose, carry }
}
