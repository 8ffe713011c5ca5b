import { toMinutes } from "@/lib/kernel/interval"
import { isPlenary } from "@/lib/meetings/schema/kinds"
import type { Tx } from "@/lib/platform/db"
import { isRoundHall } from "@/lib/venues/rules/round-hall"
import type { StageFacts } from "../checks"
import { besideHoles } from "../rules/holes"
import { banquetFaults } from "../rules/tables/faults"
import { tableRings } from "../rules/tables/ring"
import type { SeatingSituation } from "./situation"

/** The stages of an event's meetings, from their seating. Callers check permissions. */
export async function stageFactsOf(situations: readonly SeatingSituation[], tx: Tx): Promise<StageFacts[]> {
  const rows = await tx.rostrumConfirmation.findMany({
    where: { meetingId: { in: situations.map(({ meeting }) => meeting.id) } },
  })
  const confirmed = new Map(
    rows.map(({ meetingId, participationId, at }) => [`${meetingId} ${participationId}`, toMinutes(at)]),
  )
  const guests = situations.flatMap(({ hall, plan, attendIds }) =>
    plan && hall && isRoundHall(hall.geometry) ? attendIds : [],
  )
  const eating =
    guests.length > 0
      ? await tx.participation.findMany({
          where: { id: { in: [...new Set(guests)] }, diet: "halal" },
          select: { id: true },
        })
      : []
  const halal = new Set(eating.map(({ id }) => id))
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
