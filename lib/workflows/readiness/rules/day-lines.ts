import { draftSlots } from "@/lib/core/meetings/rules/group-slots"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import type { DayLine } from "../schema"

/** Up to this many parallel meetings with conflicts get a line of their own. */
const TOLD_ALONE = 2

/**
 * The meetings of one day [dayFrom, dayTo) as lines, by time. The meetings of a slot share one line with
 * its title and their number. If only one or two of them have a conflict, these get a line of their own.
 */
export function dayLines(
  meetings: readonly MeetingPlan[],
  blocked: ReadonlySet<string>,
  dayFrom: number,
  dayTo: number,
): DayLine[] {
  const byId = new Map(meetings.map((meeting) => [meeting.id, meeting]))
  const depthOf = (meeting: MeetingPlan): number => {
    const parent = meeting.parentId ? byId.get(meeting.parentId) : undefined
    return parent && parent.from !== null ? 1 + depthOf(parent) : 0
  }
  const families = new Map<string, { title: string; members: DayLine[] }>()
  for (const meeting of meetings) {
    const { id, title, kind, from, to } = meeting
    if (meeting.cancelled || from === null || to === null || from < dayFrom || from >= dayTo) continue
    const together = draftSlots(meetings).get(id)
    const key = together?.id ?? id
    const line = { id, title, kind, from, to, depth: depthOf(meeting), count: 1, blocked: blocked.has(id) }
    const family = families.get(key)
    if (family) family.members.push(line)
    else families.set(key, { title: together?.title ?? title, members: [line] })
  }
  const lines = [...families.values()].flatMap(({ title, members }): DayLine[] => {
    const troubled = members.filter((line) => line.blocked)
    const alone = troubled.length <= TOLD_ALONE ? troubled : []
    const rest = members.filter((line) => !alone.includes(line))
    const first = rest[0]
    if (!first || rest.length === 1) return members
    return [{ ...first, title, count: rest.length, blocked: rest.some((line) => line.blocked) }, ...alone]
  })
  return lines.sort((a, b) => a.from - b.from || a.depth - b.depth || a.to - b.to)
}
