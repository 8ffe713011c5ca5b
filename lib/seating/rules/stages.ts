import { isPlenary } from "@/lib/core/meetings/schema/kinds"
import { isRoundHall } from "@/lib/core/venues/rules/round-hall"
import { toMinutes } from "@/lib/kernel/interval"
import type { StageFacts } from "../checks"
import { besideHoles } from "./holes"
import type { SeatingSituation } from "./situation"
import { banquetFaults } from "./tables/faults"
import { tableRings } from "./tables/ring"

/** The stages of meetings, from their seating. `confirmations`: who has said that they take their seat there. `halal`: participation ids. */
export function stagesOf(
  situations: readonly SeatingSituation[],
  confirmations: readonly { meetingId: string; participationId: string; at: Date }[],
  halal: ReadonlySet<string>,
): StageFacts[] {
  const confirmed = new Map(
    confirmations.map(({ meetingId, participationId, at }) => [`${meetingId} ${participationId}`, toMinutes(at)]),
  )
  return situations.map(({ meeting, hall, plan, participants, attendIds }) => {
    const isPhoto = hall?.description.sections.some(({ layout }) => layout?.kind === "photo")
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
      photoShort:
        hall && isPhoto
          ? Math.max(0, attendIds.length - hall.geometry.seats.filter(({ blocked }) => !blocked).length)
          : 0,
      banquet:
        plan && hall && isRoundHall(hall.geometry)
          ? banquetFaults(tableRings(hall.geometry), plan, participants, halal)
          : undefined,
      besideHoles:
        plan && hall && isPlenary(meeting)
          ? besideHoles(hall.geometry, plan, participants).map(({ name }) => name)
          : [],
      middleAisle: (hall?.description.stage?.rows[0]?.blocks.length ?? 1) % 2 === 0,
      rostrum: people.map(({ id, name }) => ({ id, name, confirmedAt: confirmed.get(`${meeting.id} ${id}`) ?? null })),
    }
  })
}
