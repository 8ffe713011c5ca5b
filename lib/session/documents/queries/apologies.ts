import { hasGuestList } from "@/lib/core/events/rules/assembly"
import type { EventHead } from "@/lib/core/events/schema"
import { presenceOf } from "@/lib/core/presence/queries/presence"
import { awayAmong } from "@/lib/core/presence/rules/meeting-lists"
import type { Tx } from "@/lib/platform/db"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"

/** The plan for a list at a door. Where the guest list's answers need no version, it has today's apologies. */
export async function withPresentApologies(event: EventHead, plan: PlanSnapshot, tx: Tx): Promise<PlanSnapshot> {
  if (!hasGuestList(event)) return plan
  const presence = await presenceOf(event.id, tx)
  const listed = new Set(plan.people.map(({ id }) => id))
  const meetings = plan.meetings.map((meeting) => {
    const { id: meetingId, startsAt, attend, chair, speak, serve } = meeting
    const occasion = { meetingId, startsAt: startsAt ? new Date(startsAt) : null }
    const away = awayAmong(new Set([...attend, ...chair, ...speak, ...serve]), presence, occasion).map((absence) =>
      listed.has(absence.substituteId ?? "") ? absence : { ...absence, substituteId: null },
    )
    return { ...meeting, away }
  })
  return { ...plan, meetings }
}
