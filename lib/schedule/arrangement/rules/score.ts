import type { ArrangeMeeting, Assignment, Problem, Score } from "../schema"
import { daySpans, overlap, roomHold } from "./pair"
import { overtime, score } from "./penalty"
import { realScore } from "./real-score"

/** Takes the meetings in order, and tells for each how many people it shares with every earlier one. The answer lasts until the next call. */
function peopleSoFar(count: number) {
  const shared = { required: new Int32Array(count), wished: new Int32Array(count) }
  const earlier = new Map<number, Record<"required" | "preferred", number[]>>()
  const add = (to: Int32Array, meetings: readonly number[]): void => {
    for (const m of meetings) to[m] = (to[m] as number) + 1
  }
  return (meeting: ArrangeMeeting, index: number): typeof shared => {
    shared.required.fill(0)
    shared.wished.fill(0)
    for (const need of ["required", "preferred"] as const)
      for (const person of meeting[need]) {
        const own = earlier.get(person) ?? { required: [], preferred: [] }
        add(need === "required" ? shared.required : shared.wished, own.required)
        add(shared.wished, own.preferred)
        own[need].push(index)
        earlier.set(person, own)
      }
    return shared
  }
}

/**
 * Computes the score of a plan from scratch: hard, medium, soft; 0 is best. This is the score of OptaPlanner's *meeting
 * scheduling*; with `real`, its last two soft rules are replaced (see `realScore`).
 *
 * hard: grains in which two meetings share a room; the last grain if it does not exist; per person, overlapping grains
 * of two meetings that require them; people above the room's capacity; 1 for a meeting that spans two days.
 *
 * medium: per person, overlapping grains of two meetings when at least one only prefers them.
 *
 * soft: last grains; 100 per pair back to back; 10 per grain of parallel meetings; per meeting the extra capacity of
 * larger rooms; 1 per person and pair in different rooms less than three grains apart.
 */
export function scoreOf(problem: Problem, assignments: readonly Assignment[]): Score {
  if (problem.real) return realScore(problem, problem.real, assignments)
  const days = daySpans(problem)
  let hard = 0
  let medium = 0
  let soft = 0
  const sharedWith = peopleSoFar(assignments.length)
  for (const [i, { start, room }] of assignments.entries()) {
    const meeting = problem.meetings[i]
    if (!meeting) continue
    const end = start + meeting.durationInGrains
    const capacity = problem.rooms[room]?.capacity ?? 0
    hard += overtime(problem, start, meeting.durationInGrains)
    hard += Math.max(0, meeting.required.length + meeting.preferred.length - capacity)
    soft += end - 1
    for (const other of problem.rooms) soft += Math.max(0, other.capacity - capacity)
    const shared = sharedWith(meeting, i)
    for (let j = 0; j < i; j++) {
      const other = problem.meetings[j]
      const at = assignments[j]
      if (!other || !at) continue
      const otherEnd = at.start + other.durationInGrains
      const together = overlap(start, end, at.start, otherEnd)
      const apart = start < at.start ? at.start - end : start - otherEnd
      if (end === at.start || otherEnd === start) soft += 100
      soft += 10 * together
      if (room === at.room) {
        const ownHold = roomHold(problem, days, i, start)
        const theirs = roomHold(problem, days, j, at.start)
        hard += overlap(ownHold.from, ownHold.to, theirs.from, theirs.to)
      }
      const near = room !== at.room && start !== at.start && apart <= 2
      if (together === 0 && !near) continue
      const required = shared.required[j] as number
      const wished = shared.wished[j] as number
      hard += together * required
      medium += together * wished
      if (near) soft += required + wished
    }
  }
  return score(hard, medium, soft)
}
