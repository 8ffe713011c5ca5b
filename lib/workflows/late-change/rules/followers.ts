import type { EventState } from "@/lib/core/contracts/change"
import { type Move, movedMeetings } from "@/lib/core/meetings/rules/moved"
import { parallelGroups } from "@/lib/core/meetings/rules/parallel-groups"
import { resolveScope } from "@/lib/core/meetings/rules/resolve"
import { indexRoster } from "@/lib/core/meetings/rules/roster-index"
import { scheduledOf } from "@/lib/core/meetings/rules/upcoming"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { kindRules } from "@/lib/core/meetings/schema/kinds"

/** A meeting that begins within so many minutes of another's end comes right after it. */
const RIGHT_AFTER = 30
/** A meeting that is put off by more minutes than this takes a new place in the day, and pushes nothing before it. */
const LONGEST_PUSH = 120

/**
 * A move with the meetings that follow it, each by the same minutes and with its own followers. A meeting follows another whose
 * room or people it shares, or for which it waits, if it comes right after it or the other would run into it. A meal keeps its
 * hour unless it is run into. `offered` lists them all; only those that are `wanted` move.
 */
export function withFollowers(
  { meetings, participants }: Pick<EventState, "meetings" | "participants">,
  move: Move,
  wanted: (meetingId: string) => boolean,
): { moved: MeetingPlan[]; offered: MeetingPlan[] } {
  const scheduled = scheduledOf(meetings)
  const moved = movedMeetings(meetings, move)
  const shift = (move.from ?? 0) - (meetings.find(({ id }) => id === move.meetingId)?.from ?? 0)
  const roster = indexRoster(participants)
  const follows = (next: (typeof scheduled)[number], first: (typeof scheduled)[number]): boolean => {
    const gap = next.from - first.to
    const pushed = shift <= LONGEST_PUSH && gap - shift < Math.min(gap, RIGHT_AFTER)
    const rightAfter = gap <= RIGHT_AFTER && kindRules(next.kind).meal === "takesTime"
    if (gap < 0 || !(pushed || rightAfter)) return false
    if (next.roomId !== null && next.roomId === first.roomId) return true
    if (next.waitsFor?.some(({ meetingId }) => meetingId === first.id)) return true
    const people = resolveScope(first.scopes, roster)
    return [...resolveScope(next.scopes, roster)].some((id) => people.has(id))
  }
  const offered: MeetingPlan[] = []
  const kept = new Set<string>()
  for (const next of shift === 0 ? [] : scheduled) {
    const isMoved = (meeting: MeetingPlan): boolean => moved.some(({ id }) => id === meeting.id)
    if (isMoved(next) || kept.has(next.id) || !scheduled.some((first) => isMoved(first) && follows(next, first)))
      continue
    offered.push({ ...next, title: parallelGroups(meetings).get(next.id)?.title ?? next.title })
    const { id: meetingId, roomId } = next
    const along = movedMeetings(meetings, {
      meetingId,
      roomId,
      from: next.from + shift,
      to: next.to + shift,
      family: true,
      slot: true,
    })
    if (wanted(meetingId)) moved.push(...along.filter((meeting) => !isMoved(meeting)))
    else for (const { id } of along) kept.add(id)
  }
  return { moved, offered }
}
