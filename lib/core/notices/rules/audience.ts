import { isOpenSession } from "@/lib/core/meetings/rules/open-session"
import { resolveScope } from "@/lib/core/meetings/rules/resolve"
import type { RosterIndex } from "@/lib/core/meetings/rules/roster-index"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { stillListed } from "@/lib/core/people/rules/entry-kind"
import { type Presence, whoComes } from "@/lib/core/presence/rules/at-meeting"
import { heldOf } from "@/lib/core/presence/rules/meeting-lists"
import type { Audience } from "../schema"

/**
 * The participation ids of an audience, each once and in the roster's order: everybody in one of the chosen categories,
 * groups or meetings (in any role), and people named. Unknown ids are ignored. With the `presence` of an ordinary event, a session means those who come to it, and an open one all who come that day.
 */
export function resolveAudience(
  audience: Audience,
  roster: RosterIndex,
  meetings: readonly MeetingPlan[],
  presence?: Presence,
): string[] {
  const categories = new Set<string>(audience.categories)
  const groups = new Set(audience.groupIds)
  const wanted = new Set(audience.participationIds)
  const chosenMeetings = new Set(audience.meetingIds)
  for (const meeting of meetings.filter(({ id }) => chosenMeetings.has(id))) {
    const isOpen = isOpenSession(meeting, { hasOpenSessions: presence !== undefined })
    const called = isOpen ? roster.numberOf.keys() : resolveScope(meeting.scopes, roster)
    for (const id of presence ? whoComes(called, presence, heldOf(meeting)) : called) wanted.add(id)
  }
  return stillListed(roster.people)
    .filter(
      (person) =>
        audience.everybody ||
        categories.has(person.category) ||
        (person.groupId !== null && groups.has(person.groupId)) ||
        wanted.has(person.id),
    )
    .map((person) => person.id)
}
