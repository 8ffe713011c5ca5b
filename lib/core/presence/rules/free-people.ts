import { resolveScope } from "@/lib/core/meetings/rules/resolve"
import { indexRoster } from "@/lib/core/meetings/rules/roster-index"
import { meetingTree } from "@/lib/core/meetings/rules/tree"
import { scheduledOf } from "@/lib/core/meetings/rules/upcoming"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { isTasksOnly } from "@/lib/core/people/rules/entry-kind"
import type { Participant } from "@/lib/core/people/schema"
import { overlaps } from "@/lib/kernel/interval"
import type { Presence } from "./at-meeting"
import { isHere } from "./is-here"
import { heldOf } from "./meeting-lists"
import { withoutOtherDays } from "./other-days"

type Plan = {
  readonly participants: readonly Participant[]
  readonly meetings: readonly MeetingPlan[]
  readonly presence: Presence
}

/** Who could be asked to speak at a session: they have not declined, and are at no other session then. They may be listed for other days. */
export function findFreePeople(session: MeetingPlan, { participants, meetings, presence }: Plan): Participant[] {
  const { from, to } = session
  const roster = indexRoster(participants)
  const { ancestorsOf } = meetingTree(meetings)
  const isRelated = (id: string): boolean =>
    [session.id, ...ancestorsOf(session.id)].includes(id) || ancestorsOf(id).includes(session.id)
  const busy = new Set(
    scheduledOf(meetings)
      .filter((other) => from !== null && to !== null && !isRelated(other.id) && overlaps(other, { from, to }))
      .flatMap((other) => [...resolveScope(other.scopes, roster)].filter((id) => isHere(presence, id, heldOf(other)))),
  )
  const onAnyDay = withoutOtherDays(presence)
  return participants
    .filter((person) => !person.standsForId && !isTasksOnly(person))
    .filter(({ id }) => !busy.has(id) && isHere(onAnyDay, id, heldOf(session)))
}
