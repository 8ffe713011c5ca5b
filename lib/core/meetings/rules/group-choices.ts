import type { EventState } from "@/lib/core/contracts/change"
import { absentOf } from "@/lib/core/presence/rules/at-meeting"
import { heldOf } from "@/lib/core/presence/rules/meeting-lists"
import { groupedBy } from "@/lib/kernel/grouped"
import { type Interval, overlaps } from "@/lib/kernel/interval"
import type { MeetingPlan } from "../schema"
import { draftSlots } from "./group-slots"
import { isOpenSession } from "./open-session"
import { resolveScope } from "./resolve"
import { isSignedUp } from "./sign-ups"

/** Parallel meetings, of which a person attends one. */
type GroupChoice = Interval & { readonly id: string; readonly title: string; readonly groups: readonly MeetingPlan[] }

/** The slots, and other sessions with sign-ups at the same time. Where a group is open to all, nobody lacks one. */
export function findGroupChoices(meetings: readonly MeetingPlan[]): GroupChoice[] {
  const slots = draftSlots(meetings)
  const candidates = meetings.filter(
    ({ id, cancelled, scopes }) => slots.has(id) || (!cancelled && scopes.some(isSignedUp)),
  )
  return [...groupedBy(candidates, ({ id, from, to }) => slots.get(id)?.id ?? `${from} ${to}`).values()].flatMap(
    (groups) => {
      const [first] = groups
      if (!first || first.from === null || first.to === null || groups.length < 2) return []
      if (groups.some((group) => group.closed || isOpenSession(group, { hasOpenSessions: true }))) return []
      const title = slots.get(first.id)?.title ?? groups.map((group) => group.title).join(" / ")
      return { id: first.id, title, from: first.from, to: first.to, groups }
    },
  )
}

/** With this share of the people in its groups, a slot is taken to be for everybody. */
const NEARLY_ALL = 0.8

export type Ungrouped = { id: string; title: string; names: string[] }

/** Who is in no group of a slot that nearly everybody attends, and is neither away nor at another meeting. */
export function findUngrouped({ meetings, participants, presence }: EventState): Ungrouped[] {
  const parents = new Set(meetings.map(({ parentId }) => parentId))
  const peopleAt = (some: readonly MeetingPlan[]): Set<string> =>
    new Set(some.flatMap(({ scopes }) => [...resolveScope(scopes, participants)]))
  return findGroupChoices(meetings).flatMap((choice) => {
    const grouped = peopleAt(choice.groups)
    // A substitute goes to the group of the person they stand for.
    const expected = participants.filter(({ category, standsForId }) => category !== "STAFF" && !standsForId)
    const missing = expected.filter(({ id }) => !grouped.has(id))
    if (missing.length === 0 || expected.length - missing.length < expected.length * NEARLY_ALL) return []
    const busy = peopleAt(
      meetings.filter(
        ({ id, cancelled, from, to }) =>
          !cancelled && !parents.has(id) && from !== null && to !== null && overlaps({ from, to }, choice),
      ),
    )
    const names = missing
      .filter(({ id }) => !busy.has(id) && absentOf([id], presence, heldOf(choice)).length === 0)
      .map(({ name }) => name)
    return names.length > 0 ? { id: choice.id, title: choice.title, names } : []
  })
}
