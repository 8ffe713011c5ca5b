import { toMinutes } from "@/lib/kernel/interval"
import type { Tx } from "@/lib/platform/db"
import type { StageFacts } from "../checks"
import type { SeatingSituation } from "./situation"

/** The stages of an event's meetings, from their seating. Callers check permissions. */
export async function stageFactsOf(situations: readonly SeatingSituation[], tx: Tx): Promise<StageFacts[]> {
  const rows = await tx.rostrumConfirmation.findMany({
    where: { meetingId: { in: situations.map(({ meeting }) => meeting.id) } },
  })
  const confirmed = new Map(
    rows.map(({ meetingId, participationId, at }) => [`${meetingId} ${participationId}`, toMinutes(at)]),
  )
  return situations.map(({ meeting, hall, plan, participants }) => {
    const onStage = new Set(
      plan?.seats.flatMap(({ seatId, participationId }) => (seatId.startsWith("stage/") ? participationId : [])),
    )
    const people =
      onStage.size > 0
        ? participants.filter(({ id }) => onStage.has(id)).sort((a, b) => (a.rank ?? 1e6) - (b.rank ?? 1e6))
        : []
    return {
      meetingId: meeting.id,
      seated: (plan?.seats.length ?? 0) > 0,
      middleAisle: (hall?.description.stage?.rows[0]?.blocks.length ?? 1) % 2 === 0,
      rostrum: people.map(({ id, name }) => ({ id, name, confirmedAt: confirmed.get(`${meeting.id} ${id}`) ?? null })),
    }
  })
}
