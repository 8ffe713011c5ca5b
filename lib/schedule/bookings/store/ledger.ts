import { fromMinutes } from "@/lib/kernel/interval"
import type { Tx } from "@/lib/platform/db"
import { newId } from "@/lib/platform/new-id"
import { holdWithMargins, type RoomFacts } from "../rules/facts"

/** The person who booked. The holds remain theirs when somebody else changes the booking. */
export type Owner = { bookedById: string; bookedByName: string }

/** The room and people a booking takes. */
export type Claim = {
  bookingId: string
  room: RoomFacts
  from: number
  to: number
  title: string
  confidential: boolean
  /** Waits for approval. It holds the room, but its people only tentatively. */
  tentative: boolean
  requiredIds: readonly string[]
}

const commonOf = ({ bookedById, bookedByName }: Owner, claim: Claim) => ({
  cause: "BOOKING",
  causeId: claim.bookingId,
  title: claim.title,
  venueId: claim.room.venueId,
  confidential: claim.confidential,
  tentative: claim.tentative,
  createdById: bookedById,
  createdByName: bookedByName,
})

/** The rows of the ledger for a booking: one for the room, including set-up and clear-away, one per required person. */
export function holdsOf(owner: Owner, claim: Claim) {
  const common = commonOf(owner, claim)
  const span = holdWithMargins(claim.room, claim)
  const room = { id: newId(), ...common, subjectKind: "ROOM", subjectId: claim.room.id, exclusive: true }
  const person = { ...common, subjectKind: "PERSON", role: "ATTEND", exclusive: false }
  const time = { from: fromMinutes(claim.from), to: fromMinutes(claim.to) }
  return {
    hold: { ...room, from: fromMinutes(span.from), to: fromMinutes(span.to) },
    people: claim.requiredIds.map((subjectId) => ({ id: newId(), ...person, subjectId, ...time })),
  }
}

/**
 * Writes the holds of bookings in the same transaction as the bookings. The rooms must be locked and checked.
 * `contested`: somebody else has the room.
 */
export async function writeClaims(
  tx: Tx,
  owner: Owner,
  claims: readonly (Claim & { contested: boolean })[],
): Promise<void> {
  const data = claims.flatMap((claim) => {
    const { hold, people } = holdsOf(owner, claim)
    return [{ ...hold, exclusive: !claim.contested }, ...people]
  })
  await tx.occupancy.createMany({ data })
}

const rowsOf = (bookingIds: readonly string[]) => ({ cause: "BOOKING", causeId: { in: [...bookingIds] } })

/** Removes the holds of these bookings. The rooms must be locked; they go to whoever waits for them. */
export const dropClaims = async (tx: Tx, bookingIds: readonly string[]): Promise<void> => {
  await tx.occupancy.deleteMany({ where: rowsOf(bookingIds) })
}
