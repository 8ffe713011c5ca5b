import { eventFor } from "@/lib/core/events/queries/access"
import { meetingStates } from "@/lib/core/meeting-state/queries"
import { phaseAt } from "@/lib/core/meeting-state/rules"
import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import { draftSlots } from "@/lib/core/meetings/rules/group-slots"
import type { UserActor } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import { db } from "@/lib/platform/db"

/** The meetings of an event that have a time, in its order, each with its state. Null when the actor may not see the event. */
export async function meetingListFor(actor: UserActor, eventId: string, now: Date) {
  const access = await eventFor(actor, eventId)
  if (!access) return null
  const [rows, stateOf, plans] = await Promise.all([
    db().meeting.findMany({
      where: { eventId, cancelledAt: null },
      select: { id: true, title: true, startsAt: true, endsAt: true, room: { select: { name: true } } },
      orderBy: [{ startsAt: "asc" }, { position: "asc" }, { id: "asc" }],
    }),
    meetingStates({ eventId }),
    meetingPlansOf(eventId),
  ])
  const meetings = rows.flatMap(({ id, title, startsAt, endsAt, room }) => {
    if (!startsAt || !endsAt) return []
    const phase = phaseAt(stateOf(id), { from: toMinutes(startsAt), to: toMinutes(endsAt) }, now.getTime())
    return { id, title, startsAt, room: room?.name ?? "", phase }
  })
  return { event: access.event, meetings, slots: draftSlots(plans) }
}
