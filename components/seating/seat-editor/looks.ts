import type { SeatLooks } from "@/components/seating/seat-map/seat-layer"
import { type SeatLook, sameLook } from "@/components/seating/seat-map/seat-look"
import type { SeatHold, SeatingPerson, SeatingSeat, SeatReserve } from "@/lib/seating/schema"

export type LooksInput = {
  seats: readonly SeatingSeat[]
  holds: readonly SeatHold[]
  reserves: readonly SeatReserve[]
  people: ReadonlyMap<string, SeatingPerson>
  groupPlace: ReadonlyMap<string, number>
  problems: ReadonlySet<string>
  /** The highlighted delegation; null = all. */
  only: string | null
  companion: string
  reserve: string
  /** The text for screen readers on a reserved seat. */
  spokenReserve: (groupId: string) => string
  spoken: (person: SeatingPerson) => string
}

/**
 * The look of every taken or reserved seat. Unchanged looks keep their identity, so that their seats are not rendered
 * again.
 */
export function seatLooks(input: LooksInput, before: SeatLooks): SeatLooks {
  const looks: Record<string, SeatLook> = {}
  const show = (seatId: string, look: SeatLook) => {
    const known = before[seatId]
    looks[seatId] = known && sameLook(known, look) ? known : look
  }
  for (const hold of input.holds)
    show(hold.seatId, { text: input.companion, groupIndex: null, faded: input.only !== null })
  for (const { seatId, groupId } of input.reserves)
    show(seatId, {
      text: input.reserve,
      groupIndex: input.groupPlace.get(groupId) ?? null,
      kept: true,
      faded: input.only !== null && groupId !== input.only,
      spoken: input.spokenReserve(groupId),
    })
  for (const { seatId, participationId, locked } of input.seats) {
    const person = input.people.get(participationId)
    if (!person) continue
    show(seatId, {
      text: person.name,
      groupIndex:
        person.category === "DEPUTY" && person.groupId ? (input.groupPlace.get(person.groupId) ?? null) : null,
      locked,
      note: person.duty || undefined,
      faded: input.only !== null && person.groupId !== input.only,
      emphasis: input.problems.has(seatId) ? "problem" : undefined,
      spoken: input.spoken(person),
    })
  }
  return looks
}
