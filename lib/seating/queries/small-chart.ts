import { mayTakeFiles } from "@/lib/core/events/policy"
import type { EventAccess } from "@/lib/core/events/queries/access"
import { listedAs } from "@/lib/core/meetings/rules/roster-index"
import type { HallGeometry } from "@/lib/core/venues/schema"
import type { Actor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { seatingSituations } from "./situation"

/** With more people, names in a picture beside a page cannot be read. */
const MOST_PEOPLE = 60

/** The seats of a meeting of few people, with the name on each. Null without seats, for many people, and for door staff. */
export async function smallChartFor(
  actor: Actor,
  { event }: EventAccess,
  meetingId: string,
): Promise<{ geometry: HallGeometry; names: Record<string, { text: string }> } | null> {
  if (!mayTakeFiles(actor)) return null
  const seated = await db().seatAssignment.count({ where: { plan: { eventId: event.id, meetingId } } })
  if (seated === 0 || seated > MOST_PEOPLE) return null
  const [situation] = await seatingSituations(event.id, meetingId)
  if (!situation?.hall || !situation.plan) return null
  const { hall, plan, participants } = situation
  const names = plan.seats.map(({ seatId, participationId }) => [
    seatId,
    { text: listedAs(participants, participationId)?.name ?? "" },
  ])
  return { geometry: hall.geometry, names: Object.fromEntries(names) }
}
