import { needsFrom } from "@/lib/core/people/rules/needs"
import { isRoundHall } from "@/lib/core/venues/rules/round-hall"
import type { Tx } from "@/lib/platform/db"
import type { StageFacts } from "../checks"
import type { SeatingSituation } from "../rules/situation"
import { stagesOf } from "../rules/stages"

/** The stages of an event's meetings, from their seating. Callers check permissions. */
export async function stageFactsOf(situations: readonly SeatingSituation[], tx: Tx): Promise<StageFacts[]> {
  const rows = await tx.rostrumConfirmation.findMany({
    where: { meetingId: { in: situations.map(({ meeting }) => meeting.id) } },
  })
  const guests = situations.flatMap(({ hall, plan, attendIds }) =>
    plan && hall && isRoundHall(hall.geometry) ? attendIds : [],
  )
  const eating =
    guests.length > 0
      ? await tx.participation.findMany({
          where: { id: { in: [...new Set(guests)] }, diet: { not: "" } },
          select: { id: true, diet: true },
        })
      : []
  const halal = new Set(eating.filter(({ diet }) => needsFrom(diet).diet === "halal").map(({ id }) => id))
  return stagesOf(situations, rows, halal)
}
