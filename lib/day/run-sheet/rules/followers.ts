import { indexRoster } from "@/lib/core/meetings/rules/roster-index"
import { meetingTree } from "@/lib/core/meetings/rules/tree"
import { scheduledOf } from "@/lib/core/meetings/rules/upcoming"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { SCOPE_ROLES } from "@/lib/core/meetings/schema"
import { comingTo } from "@/lib/core/presence/rules/meeting-lists"
import { presenceOfPlain } from "@/lib/core/presence/rules/plain"
import { groupedBy } from "@/lib/kernel/grouped"
import type { Interval } from "@/lib/kernel/interval"
import { waysOf } from "@/lib/schedule/conflicts/rules/finder/ways"
import type { ConflictPlan } from "@/lib/schedule/conflicts/schema"
import type { TaskRecord } from "@/lib/session/tasks/schema"
import type { Follower, RunContent, WaitingBuses } from "../schema"
import { roomOfMeeting } from "./fields"

/** Minutes after the planned end in which something can be touched. */
const REACH = 300

/**
 * What waits for the end of a meeting, tightest first: the next use of its room with clearing and setting up, meetings and meals of
 * the same people with the way there, its buses, and what the sheet lists. `owners`: the owners of open tasks, by meeting.
 */
export function followersOf(
  meeting: MeetingPlan & Interval,
  plan: ConflictPlan,
  waiting: RunContent["waiting"],
  owners: readonly Pick<TaskRecord, "meetingId" | "ownerId">[],
  buses: readonly WaitingBuses[] = [],
): Follower[] {
  const roster = indexRoster(plan.participants)
  const presence = presenceOfPlain(plan.said ?? [])
  const attending = new Set(comingTo(meeting, roster, presence, SCOPE_ROLES))
  const room = roomOfMeeting({ plan }, meeting)
  const ways = waysOf(plan)
  const tree = meetingTree(plan.meetings)
  const soon = ({ from }: Interval): boolean => from >= meeting.to && from <= meeting.to + REACH
  const meetings = scheduledOf(plan.meetings)
    .filter(soon)
    .flatMap((next) => {
      const there = roomOfMeeting({ plan }, next)
      const sameRoom = room !== undefined && there === room
      if (!sameRoom && !comingTo(next, roster, presence, SCOPE_ROLES).some((id) => attending.has(id))) return []
      const way = room && there ? ways.minutes(ways.numberOf(room.venueId), ways.numberOf(there.venueId)) : 0
      const turn = sameRoom && !tree.related(meeting.id, next.id) ? room.clearAwayMinutes + room.setUpMinutes : 0
      const people = [
        ...comingTo(next, roster, presence, ["CHAIR", "SERVE", "DRIVE"]),
        ...owners.flatMap(({ meetingId, ownerId }) => (meetingId === next.id && ownerId) || []),
      ]
      return {
        why: sameRoom ? "room" : way > 0 ? "travel" : "people",
        title: next.title,
        id: next.id,
        kind: next.kind,
        at: next.from,
        latest: next.from - way - turn,
        people,
      } as const
    })
  const together = [...groupedBy(meetings, ({ kind, at, latest }) => `${kind} ${at} ${latest}`).values()].flatMap(
    (group): Follower[] =>
      group.slice(0, 1).map(({ kind: _, id: _id, ...first }) => ({
        ...first,
        meetingIds: group.map(({ id }) => id),
        people: group.flatMap(({ people }) => people),
      })),
  )
  // Other people's bookings are named by the room alone.
  const booked = plan.outside
    .filter((hold) => hold.subjectId === room?.id && soon(hold))
    .map(
      (hold): Follower => ({
        why: "booking",
        title: room?.name ?? "",
        meetingIds: [],
        at: hold.from,
        latest: hold.heldFrom - (room?.clearAwayMinutes ?? 0),
        people: [],
      }),
    )
  const listed = waiting.map(({ personId, ...line }) => ({ ...line, leaderIds: personId ? [personId] : [] }))
  const own = [...buses, ...listed].map(
    ({ title, after, leaderIds }): Follower => ({
      why: "waiting",
      title,
      meetingIds: [],
      at: meeting.to + after,
      latest: meeting.to + after,
      people: leaderIds,
    }),
  )
  return [...together, ...booked, ...own].sort((a, b) => a.latest - b.latest)
}
