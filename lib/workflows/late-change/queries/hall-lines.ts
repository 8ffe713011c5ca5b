import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { plainHall } from "@/lib/core/venues/queries/halls"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import type { Tx } from "@/lib/platform/db"
import { situationsIn } from "@/lib/seating/queries/situation"
import { planInOtherHall } from "@/lib/seating/rules/other-hall"
import { seatHall } from "@/lib/seating/rules/seat-hall"
import { engineInput } from "@/lib/seating/rules/situation"
import type { Before } from "../rules/suppose"
import { touchedOf } from "../rules/touched"
import type { HallLine } from "../schema/lines"

/**
 * The seats of meetings that go to another hall. Where every seat in use exists there too, people keep theirs; otherwise
 * everybody is seated again by the same settings.
 */
export async function hallLines(
  { event, participants, presence }: Before,
  moved: readonly MeetingPlan[],
  tx: Tx,
): Promise<HallLine[]> {
  const situations = await situationsIn({ eventId: event.id, meetings: moved, participants, presence }, null, tx)
  const lines: HallLine[] = []
  for (const situation of situations) {
    const { meeting, hall, plan, roomHallId } = situation
    if (!hall || !plan || plan.hallId === roomHallId) continue
    const about = { ...touchedOf(meeting), planId: plan.id }
    const target = roomHallId === null ? null : await plainHall(roomHallId, tx)
    if (!target) {
      lines.push({ ...about, hall: "", anew: false, seated: 0, unseated: plan.seats.length })
      continue
    }
    const geometry = hallGeometry(target.description)
    const { seats, holds, lost } = planInOtherHall(plan.seats, plan.holds, hall.geometry, geometry)
    if (lost.length === 0) {
      lines.push({ ...about, hall: target.roomName, anew: false, seated: seats.length, unseated: 0 })
      continue
    }
    const there = { ...plan, seats, holds, reserves: [], closed: [], away: [], hallFrom: null }
    const result = seatHall(engineInput({ ...situation, plan: there }, geometry, event.settings, plan.settings))
    const seated = situation.attendIds.length - result.unseated.length
    lines.push({ ...about, hall: target.roomName, anew: true, seated, unseated: result.unseated.length })
  }
  return lines
}
