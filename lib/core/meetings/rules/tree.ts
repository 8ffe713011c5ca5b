import { groupedBy } from "@/lib/kernel/grouped"
import { sortedBy } from "@/lib/kernel/tables/rows"

/** The tree of meetings (会中会), indexed. Tolerates cycles. */
export type MeetingTree = {
  /** Nearest ancestor first. Stops before a cycle would close. */
  ancestorsOf(id: string): readonly string[]
  /** True when one is an ancestor of the other. */
  related(a: string, b: string): boolean
  depthOf(id: string): number
}

type Node = { id: string; parentId: string | null }

export function meetingTree(meetings: readonly Node[]): MeetingTree {
  const parents = new Map(meetings.map((meeting) => [meeting.id, meeting.parentId]))
  const lines = new Map<string, readonly string[]>()
  const ancestorsOf = (id: string): readonly string[] => {
    const known = lines.get(id)
    if (known) return known
    const line: string[] = []
    for (let up = parents.get(id) ?? null; up !== null && up !== id && !line.includes(up); up = parents.get(up) ?? null)
      line.push(up)
    lines.set(id, line)
    return line
  }
  return {
    ancestorsOf,
    related: (a, b) => ancestorsOf(a).includes(b) || ancestorsOf(b).includes(a),
    depthOf: (id) => ancestorsOf(id).length,
  }
}

/** True when moving `id` under `parentId` would create a cycle. */
export function makesRing(meetings: readonly Node[], id: string, parentId: string | null): boolean {
  return parentId !== null && (parentId === id || meetingTree(meetings).ancestorsOf(parentId).includes(id))
}

/** The meeting and everything below it. */
export function familyOf(meetings: readonly Node[], id: string): Set<string> {
  const tree = meetingTree(meetings)
  return new Set(meetings.filter((m) => m.id === id || tree.ancestorsOf(m.id).includes(id)).map((m) => m.id))
}

/** Ids of meetings whose chain of parents leads back to them. */
export function ringsIn(meetings: readonly Node[]): Set<string> {
  const parents = new Map(meetings.map((meeting) => [meeting.id, meeting.parentId]))
  const rings = new Set<string>()
  const clear = new Set<string>()
  for (const { id } of meetings) {
    const line: string[] = []
    let at: string | null = id
    while (at !== null && !clear.has(at) && !rings.has(at) && !line.includes(at)) {
      line.push(at)
      at = parents.get(at) ?? null
    }
    const start = at === null ? -1 : line.indexOf(at)
    if (start >= 0) for (const member of line.splice(start)) rings.add(member)
    for (const member of line) clear.add(member)
  }
  return rings
}

type Line<Meeting> = { readonly meeting: Meeting; readonly depth: number }

/**
 * The tree as a list by time, each meeting before those below it. A heading stands at the time of its first meeting, and what has no time
 * comes last. Meetings of one time keep their order.
 */
export function inTimeOrder<Meeting extends Node>(
  meetings: readonly Meeting[],
  startOf: (meeting: Meeting) => number | null,
): Line<Meeting>[] {
  const ids = new Set(meetings.map(({ id }) => id))
  const below = groupedBy(meetings, ({ parentId }) => (parentId !== null && ids.has(parentId) ? parentId : null))
  const linesBelow = (parentId: string | null, depth: number): Line<Meeting>[] => {
    const families = (below.get(parentId) ?? []).map((meeting) => [
      { meeting, depth },
      ...linesBelow(meeting.id, depth + 1),
    ])
    return sortedBy(families, (lines) => [
      lines.map(({ meeting }) => startOf(meeting)).find((start) => start !== null),
    ]).flat()
  }
  return linesBelow(null, 0)
}
