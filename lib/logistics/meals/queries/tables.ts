import { db } from "@/lib/platform/db"
import { situationsIn } from "@/lib/seating/queries/situation"
import { tableRings } from "@/lib/seating/rules/tables/ring"
import type { MealContext } from "../rules/count"
import { servingsOf } from "../rules/orders"
import type { CountedSitting } from "../schema"

export type DiningTable = { readonly label: string; readonly people: readonly string[] }
type Around = Pick<MealContext, "event" | "meetings" | "participants" | "presence">

/** The tables at which the diners of a sitting sit, by the table plan of its meeting. Callers check permissions. */
export async function diningTablesOf(
  sitting: CountedSitting,
  { event, meetings, participants, presence }: Around,
): Promise<DiningTable[]> {
  if (sitting.style !== "tables" || !sitting.meetingId) return []
  const [situation] = await situationsIn(
    { eventId: event.id, meetings, participants, presence },
    sitting.meetingId,
    db(),
  )
  if (!situation?.hall || !situation.plan) return []
  const servings = servingsOf(sitting.diners)
  const seated = situation.plan.seats.filter(({ participationId }) => servings.get(participationId)?.packed === false)
  const onSeat = new Map(seated.map(({ seatId, participationId }) => [seatId, participationId]))
  return tableRings(situation.hall.geometry)
    .map(({ table, seats }) => ({ label: table.label, people: seats.flatMap(({ id }) => onSeat.get(id) ?? []) }))
    .filter(({ people }) => people.length > 0)
}
