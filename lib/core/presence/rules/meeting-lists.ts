import { resolveScope } from "@/lib/core/meetings/rules/resolve"
import type { RosterIndex } from "@/lib/core/meetings/rules/roster-index"
import type { MeetingPlan, ScopeRole } from "@/lib/core/meetings/schema"
import type { Participant } from "@/lib/core/people/schema"
import { fromMinutes } from "@/lib/kernel/interval"
import type { FrozenAway } from "../schema/frozen"
import { isAway } from "./answer"
import { absentOf, listedAt, type Presence, whoComes } from "./at-meeting"
import type { Held } from "./scope"

/** A meeting as the record of presence sees it. */
export const heldOf = ({ id: meetingId, from }: Pick<MeetingPlan, "id" | "from">): Held => ({
  meetingId,
  startsAt: from === null ? null : fromMinutes(from),
})

type Roster = readonly Participant[] | RosterIndex

/** The people who come to a meeting in these roles: without those on leave, with substitutes. */
export const comingTo = (
  meeting: MeetingPlan,
  roster: Roster,
  presence: Presence,
  roles: readonly ScopeRole[],
): string[] => whoComes(resolveScope(meeting.scopes, roster, roles), presence, heldOf(meeting))

/**
 * The same for roster numbers, sorted: who of these people of a meeting comes. For rules that count in numbers.
 */
export function comingNumbers(
  numbers: Int32Array,
  meeting: Pick<MeetingPlan, "id" | "from">,
  { people, numberOf }: RosterIndex,
  presence: Presence,
): Int32Array {
  const occasion = heldOf(meeting)
  const called = presence.size > 20 ? new Set(numbers) : { has: (number: number) => numbers.includes(number) }
  const asked = [...presence.keys()].filter((id) => called.has(numberOf.get(id) ?? -1))
  if (asked.every((id) => whoComes([id], presence, occasion).includes(id))) return numbers
  const ids = Array.from(numbers, (number) => people[number]?.id ?? "")
  return Int32Array.from(whoComes(ids, presence, occasion).flatMap((id) => numberOf.get(id) ?? [])).sort()
}

/** Those of these people who are on leave or represented, as a published plan stores them. */
export const awayAmong = (...asked: Parameters<typeof absentOf>): FrozenAway[] =>
  absentOf(...asked).flatMap(({ participationId, standing, substituteId }) =>
    isAway(standing) ? [{ participationId, standing, substituteId }] : [],
  )

/**
 * The lists of a meeting as they are frozen: in each role everybody it is for, followed by their substitutes, and beside
 * them who does not come. So a list can name people on leave, and a chart leaves them out.
 */
export function frozenLists(meeting: MeetingPlan, roster: Roster, presence: Presence) {
  const occasion = heldOf(meeting)
  const inRole = (role: ScopeRole): string[] =>
    listedAt(resolveScope(meeting.scopes, roster, [role]), presence, occasion)
  const away = awayAmong(resolveScope(meeting.scopes, roster), presence, occasion)
  return {
    attend: inRole("ATTEND"),
    chair: inRole("CHAIR"),
    speak: inRole("SPEAK"),
    serve: inRole("SERVE"),
    ...(away.length > 0 ? { away } : {}),
  }
}
