import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { listedAt } from "@/lib/core/presence/rules/at-meeting"
import { heldOf } from "@/lib/core/presence/rules/meeting-lists"
import { isOpenIn } from "./open"
import { idsOf, type Prepared } from "./prepare"

/**
 * The participation ids of those whose schedule shows one of these meetings at its old or its new time, in the roster's order.
 * `moved`: the meetings after the move. `prepared`: the plan before it.
 */
export function peopleAffected(moved: readonly MeetingPlan[], prepared: Prepared): string[] {
  const { plan, roster, presence } = prepared
  const everybody = plan.participants.map(({ id }) => id)
  const affected = new Set(
    moved.flatMap((meeting) => {
      const versions = [prepared.meetings.get(meeting.id) ?? meeting, meeting]
      const scheduled = versions.filter(({ from }) => from !== null)
      return (scheduled.length > 0 ? scheduled : [meeting]).flatMap((version) => {
        const ids = isOpenIn(plan, version) ? everybody : idsOf(prepared.peopleOf(meeting.id), roster)
        return listedAt(ids, presence, heldOf(version))
      })
    }),
  )
  return everybody.filter((id) => affected.has(id))
}
