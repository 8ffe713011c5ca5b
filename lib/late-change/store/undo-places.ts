import { putAll } from "@/lib/arrangement/store/put"
import type { BookingRefusal } from "@/lib/bookings/schema"
import { removeClosure } from "@/lib/bookings/store/closures"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import type { MeetingRefusal } from "@/lib/meetings/schema"
import { openMeetings } from "@/lib/meetings/store/open"
import type { Tx } from "@/lib/platform/db"
import { keptPlansFormat } from "@/lib/seating/schema/kept-plan"
import type { SeatingRefusal } from "@/lib/seating/schema/refusals"
import { putPlanBack } from "@/lib/seating/store/kept-plan"
import { openSeatsAgain } from "@/lib/seating/store/reopen"
import type { ChangeRecord } from "../schema/record"

export type PlacesBackRefusal = MeetingRefusal | SeatingRefusal | BookingRefusal

/**
 * Opens the lost room and the broken seat again, and puts meetings and their seating plans back where they were. Refuses
 * when one of them has been changed since. A room somebody else has taken meanwhile is contested.
 */
export async function movePlacesBack(
  tx: Tx,
  actor: Actor,
  eventId: string,
  { places, closed, closureId }: ChangeRecord,
  before: unknown,
): Promise<Outcome<null, PlacesBackRefusal>> {
  if (closureId !== null && (await tx.occupancy.findFirst({ where: { id: closureId, cause: "CLOSURE" } }))) {
    const removed = await removeClosure(actor, { holdId: closureId })
    if (!removed.ok) return removed
  }
  if (places.length > 0) {
    const opened = await openMeetings(tx, actor, eventId)
    if (!opened.ok) return opened
    const standings = places.map(({ meetingId, revision, was: { from, to, roomId } }) => ({
      meetingId,
      revision,
      from,
      to,
      roomId,
    }))
    const put = await putAll(tx, actor, opened.value, standings, true)
    if (!put.ok) return put
  }
  for (const kept of before === null ? [] : keptPlansFormat.open(before).plans) {
    const put = await putPlanBack(tx, actor, eventId, kept)
    if (!put.ok) return put
  }
  for (const { planId, seatId } of closed) {
    const opened = await openSeatsAgain(tx, actor, { eventId, planId, seatIds: [seatId] })
    if (!opened.ok) return opened
  }
  return accept(null)
}
