import { resolveScope } from "@/lib/core/meetings/rules/resolve"
import type { RosterIndex } from "@/lib/core/meetings/rules/roster-index"
import type { ScopeItem } from "@/lib/core/meetings/schema"
import { stillListed } from "@/lib/core/people/rules/entry-kind"
import type { Audience } from "../schema"

/**
 * The participation ids of an audience, each once and in the roster's order: everybody in one of the chosen categories,
 * groups or meetings (in any role), and people named. Unknown ids are ignored.
 */
export function resolveAudience(
  audience: Audience,
  roster: RosterIndex,
  meetings: readonly { id: string; scopes: readonly ScopeItem[] }[],
): string[] {
  const categories = new Set<string>(audience.categories)
  const groups = new Set(audience.groupIds)
  const wanted = new Set(audience.participationIds)
  const chosenMeetings = new Set(audience.meetingIds)
  for (const meeting of meetings)
    if (chosenMeetings.has(meeting.id)) for (const id of resolveScope(meeting.scopes, roster)) wanted.add(id)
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
