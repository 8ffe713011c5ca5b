import type { MeetingRefusal } from "@/lib/core/meetings/schema"
import { openMeetings } from "@/lib/core/meetings/store/open"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { putAll } from "@/lib/schedule/arrangement/store/put"
import { keptPlansFormat } from "@/lib/seating/schema/kept-plan"
import type { SeatingRefusal } from "@/lib/seating/schema/refusals"
import { putPlanBack } from "@/lib/seating/store/kept-plan"
import { openSeatsAgain } from "@/lib/seating/store/reopen"
import type { ChangeRecord } from "../schema/record"
import { planMark } from "./write-places"

type PlacesBackRefusal = MeetingRefusal | SeatingRefusal

/**
 * Opens the broken seat again, and puts meetings and their seating plans back where they were. Refuses
 * when one of them is no longer as the change left it. A room somebody else has taken meanwhile is contested.
 */
export async function movePlacesBack(
  tx: Tx,
  actor: Actor,
  eventId: string,
  { places, closed, planMarks }: ChangeRecord,
  before: unknown,
): Promise<Outcome<null, PlacesBackRefusal>> {
  if (places.length > 0) {
    const opened = await openMeetings(tx, actor, eventId)
    if (!opened.ok) return opened
    const standings = places.map(({ meetingId, revision, was: { from, to, roomId }, is }) => {
      const meeting = opened.value.find(meetingId)
      const stayed = meeting?.from === is.from && meeting.to === is.to && meeting.roomId === is.roomId
      return { meetingId, revision: stayed ? meeting.revision : revision, from, to, roomId }
    })
    const put = await putAll(tx, actor, opened.value, standings, true)
    if (!put.ok) return put
  }
  for (const kept of before === null ? [] : keptPlansFormat.open(before).plans) {
    const same = planMarks[kept.planId] === (await planMark(tx, kept.planId))
    const now = same
      ? await tx.seatingPlan.findUnique({ where: { id: kept.planId }, select: { revision: true } })
      : null
    const put = await putPlanBack(tx, actor, eventId, { ...kept, ...now })
    if (!put.ok) return put
  }
  for (const { planId, seatId } of closed) {
    const opened = await openSeatsAgain(tx, actor, { eventId, planId, seatIds: [seatId] })
    if (!opened.ok) return opened
  }
  return accept(null)
}
