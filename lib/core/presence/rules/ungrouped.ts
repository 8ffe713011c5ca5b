import type { EventState } from "@/lib/core/contracts/change"
import { findAbsentOnDay, isDayLabel } from "@/lib/core/meetings/rules/day-tickets"
import { findGroupChoices } from "@/lib/core/meetings/rules/group-choices"
import { resolveScope } from "@/lib/core/meetings/rules/resolve"
import { isSignedUp, type SignUp } from "@/lib/core/meetings/rules/sign-ups"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { isPlaceholder } from "@/lib/core/people/rules/entry-kind"
import { overlaps } from "@/lib/kernel/interval"
import { isHere } from "./is-here"
import { heldOf } from "./meeting-lists"

/** With this share of the people in its groups, a slot is taken to be for everybody. */
const NEARLY_ALL = 0.8

/** `sessions`: how many there are to choose from. */
export type Ungrouped = { id: string; title: string; names: string[]; sessions: number }

/** Ranked officers visit any group, and a substitute goes to the group of the person they stand for. */
const needsGroup = (person: EventState["participants"][number]): boolean =>
  person.category !== "STAFF" && person.rank === null && !person.standsForId && !isPlaceholder(person)

/**
 * Who is in no group of a slot that nearly everybody attends, and is neither away nor at another meeting. For a single session with
 * sign-ups, only those are named who were never asked.
 */
export function findUngrouped(
  { meetings, participants, presence }: EventState,
  { signUps, unaskedIds }: { signUps?: readonly SignUp[]; unaskedIds?: readonly string[] },
): Ungrouped[] {
  const parents = new Set(meetings.map(({ parentId }) => parentId))
  const peopleAt = (some: readonly MeetingPlan[]): Set<string> =>
    new Set(some.flatMap(({ scopes }) => [...resolveScope(scopes, participants)]))
  const unasked = new Set(unaskedIds)
  const slots = findGroupChoices(meetings)
  const singles = meetings
    .filter(
      ({ cancelled, closed, scopes, scopeText }) =>
        !cancelled && !closed && scopes.some(isSignedUp) && !isDayLabel(scopeText),
    )
    .filter((meeting) => !slots.some(({ groups }) => groups.includes(meeting)))
    .flatMap((meeting) => {
      const { id, title, from, to } = meeting
      return from === null || to === null ? [] : [{ id, title, from, to, groups: [meeting] }]
    })
  return [...slots, ...singles].flatMap((choice) => {
    const sessions = choice.groups.length
    const absent = new Set(findAbsentOnDay(choice.from, participants, signUps))
    const grouped = peopleAt(choice.groups)
    const categories = new Set(participants.filter(({ id }) => grouped.has(id)).map(({ category }) => category))
    const expected = participants.filter(
      (person) =>
        grouped.has(person.id) || (categories.has(person.category) && needsGroup(person) && !absent.has(person.id)),
    )
    const missing = expected.filter(({ id }) => !grouped.has(id))
    if (missing.length === 0 || expected.length - missing.length < expected.length * NEARLY_ALL) return []
    const busy = peopleAt(
      meetings.filter(
        ({ id, cancelled, from, to }) =>
          !cancelled && !parents.has(id) && from !== null && to !== null && overlaps({ from, to }, choice),
      ),
    )
    const names = missing
      .filter(({ id }) => (sessions > 1 || unasked.has(id)) && !busy.has(id) && isHere(presence, id, heldOf(choice)))
      .map(({ name }) => name)
    return names.length > 0 ? { id: choice.id, title: choice.title, names, sessions } : []
  })
}
