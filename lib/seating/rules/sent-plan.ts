import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import type { HallGeometry } from "@/lib/core/venues/schema"
import { packTables, unpackTables } from "@/lib/kernel/packed"
import type { SeatingPerson, SeatingPlanDto, SeatingSeat, SeatReason, SeatTaken } from "../schema"
import type { ConstraintsDto } from "../schema/constraints-page"
import { withClosed } from "./closed-seats"

/**
 * A plan as sent to the browser. The geometry is computed there from the hall's description; people and seats are
 * packed into one text (lib/kernel/packed.ts).
 */
export type SentPlan = Omit<SeatingPlanDto, "geometry" | "people" | "seats"> & { packed: string }

/** Removes what can be computed and packs the rest. */
export function sentPlan({ geometry: _, people, seats, ...rest }: SeatingPlanDto): SentPlan {
  const packed = packTables({
    people,
    seats: seats.map(({ reason, ...seat }) => seat),
    reasons: seats.map(({ reason }) => reason ?? {}),
  })
  return { ...rest, packed }
}

/** Restores the people and seats. */
export function unpacked(packed: string): { people: SeatingPerson[]; seats: SeatingSeat[] } {
  const { people, seats, reasons } = unpackTables<{
    people: SeatingPerson
    seats: Omit<SeatingSeat, "reason">
    reasons: SeatReason | { code?: undefined }
  }>(packed)
  const reasonAt = (at: number): SeatReason | null => {
    const reason = reasons[at]
    return reason?.code === undefined ? null : reason
  }
  return { people, seats: seats.map((seat, at) => ({ ...seat, reason: reasonAt(at) })) }
}

/** Restores the hall exactly as on the server. */
export const geometryOf = ({ description, closed }: Pick<SentPlan, "description" | "closed">): HallGeometry =>
  withClosed(hallGeometry(description), closed)

/** The same for the page of requirements, with its people and hall. */
export type SentConstraints = Omit<ConstraintsDto, "people" | "seats" | "tables" | "taken"> & { packed: string }

export const sentConstraints = ({ people, seats: _, tables: __, taken, ...rest }: ConstraintsDto): SentConstraints => ({
  ...rest,
  packed: packTables({ people, taken }),
})

export function openedConstraints({ packed, ...rest }: SentConstraints): ConstraintsDto {
  const { seats, tables } = geometryOf(rest)
  const listed = tables.map(({ id, label }) => ({ id, label }))
  return { ...rest, ...unpackTables<{ people: SeatingPerson; taken: SeatTaken }>(packed), seats, tables: listed }
}
