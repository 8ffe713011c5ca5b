import { groupedBy } from "@/lib/kernel/grouped"
import type { Interval } from "@/lib/kernel/interval"
import type { MeetingPlan } from "../schema"
import { draftSlots } from "./group-slots"
import { isOpenSession } from "./open-session"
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
