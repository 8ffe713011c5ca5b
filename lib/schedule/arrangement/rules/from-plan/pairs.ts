import { hasTime } from "@/lib/core/meetings/rules/timed"
import { meetingTree } from "@/lib/core/meetings/rules/tree"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { overlaps } from "@/lib/kernel/interval"
import { rivalryIn } from "@/lib/schedule/conflicts/rules/for-all"
import type { Prepared } from "@/lib/schedule/conflicts/rules/prepare"
import type { ConflictPlan } from "@/lib/schedule/conflicts/schema"

/** Pairs that may share people or a room: one inside the other, or two that do not move and are in conflict already. */
export function relatedPairs(plan: ConflictPlan, meetings: readonly MeetingPlan[], movable: readonly boolean[]) {
  const tree = meetingTree(plan.meetings)
  const margins = new Map(plan.rooms.map((room) => [room.id, room.setUpMinutes + room.clearAwayMinutes]))
  const still = (a: MeetingPlan, b: MeetingPlan): boolean => {
    if (!hasTime(a) || !hasTime(b)) return false
    const gap = a.roomId === b.roomId ? (margins.get(a.roomId ?? "") ?? 0) : 0
    return overlaps({ from: a.from, to: a.to + gap }, b) || overlaps(a, { from: b.from, to: b.to + gap })
  }
  const pairs: [number, number][] = []
  meetings.forEach((a, i) => {
    for (let j = i + 1; j < meetings.length; j += 1) {
      const b = meetings[j] as MeetingPlan
      if (tree.related(a.id, b.id) || (!movable[i] && !movable[j] && still(a, b))) pairs.push([i, j])
    }
  })
  return pairs
}

/** Pairs that must not come to run side by side, of which at least one can move. */
export function rivalPairs(
  meetings: readonly MeetingPlan[],
  movable: readonly boolean[],
  prepared: Prepared,
): [number, number][] {
  const areRivals = rivalryIn(prepared)
  return meetings.flatMap((a, i) =>
    meetings.flatMap((b, j): [number, number][] => {
      const isPair = i < j && (movable[i] || movable[j]) && areRivals(a.id, b.id)
      return isPair && !(hasTime(a) && hasTime(b) && overlaps(a, b)) ? [[i, j]] : []
    }),
  )
}

/** Groups the meetings of each delegation. Returns one number per delegation. */
export function groupsOf(meetings: readonly MeetingPlan[]): number[] {
  const numbers = new Map<string, number>()
  return meetings.map((meeting) => {
    const attend = meeting.scopes.filter((item) => item.role === "ATTEND")
    const name = attend[0]?.ref ?? ""
    if (name === "" || attend.some((item) => item.kind !== "GROUP" || item.ref !== name)) return -1
    const known = numbers.get(name) ?? numbers.size
    numbers.set(name, known)
    return known
  })
}
