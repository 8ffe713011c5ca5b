import type { MeetingPlan } from "@/lib/core/meetings/schema"

/** What depends on one meeting, besides its people. Shown before the meeting is moved. */
export type Dependents = {
  /** People with a seat. */
  seats: number
  /** Titles of its unfinished tasks. */
  tasks: readonly string[]
  /** The names of the owners of those that follow its start, and of those that follow its end. */
  owners?: readonly string[]
  ownersAfter?: readonly string[]
  /** Notices sent about it. */
  notices: number
  /** Printed cards, slips and sheets that show it. */
  prints: number
  /** It is part of the latest published version. */
  published: boolean
  /** The approval of its room (given or requested), which is valid only for this room and time. */
  confirmed: { roomId: string; from: number; to: number } | null
}
/** By meeting id. A missing meeting has no dependents. */
export type BoundByMeeting = Readonly<Record<string, Dependents>>

/** What a move affects besides conflicts. */
export type MoveImpact = {
  seats: number
  /** Seats were assigned in another room and will be lost. */
  otherRoom: boolean
  /** Whose deadlines move; undefined = nobody's. */
  owners?: readonly string[]
  tasks: readonly string[]
  notices: number
  prints: number
  published: number
  /** Room approvals that would no longer be valid. */
  lapsing: number
}

export const NOTHING: Dependents = { seats: 0, tasks: [], notices: 0, prints: 0, published: false, confirmed: null }

/**
 * Sums up what depends on the meetings a move changes (a room is approved for one time). `before`
 * returns a meeting in its current state; `moved` are the meetings after the move. Pure, so the board can call it while
 * dragging.
 */
export function moveImpact(
  bound: BoundByMeeting,
  before: (meetingId: string) => MeetingPlan | undefined,
  moved: readonly MeetingPlan[],
): MoveImpact {
  const sum = { seats: 0, otherRoom: false, notices: 0, prints: 0, published: 0, lapsing: 0 }
  const tasks: string[] = []
  const owners: string[] = []
  for (const meeting of moved) {
    const now = before(meeting.id)
    const { from, to, roomId } = meeting
    if (now && now.from === from && now.to === to && now.roomId === roomId) continue
    const { confirmed, ...dependents } = bound[meeting.id] ?? NOTHING
    sum.seats += dependents.seats
    sum.otherRoom ||= dependents.seats > 0 && now?.roomId !== roomId
    sum.notices += dependents.notices
    sum.prints += dependents.prints
    sum.published += dependents.published ? 1 : 0
    if (confirmed && (confirmed.roomId !== roomId || confirmed.from !== from || confirmed.to !== to)) sum.lapsing += 1
    tasks.push(...dependents.tasks)
    if (now?.from !== from) owners.push(...(dependents.owners ?? []))
    if (now?.to !== to) owners.push(...(dependents.ownersAfter ?? []))
  }
  return { ...sum, tasks, owners: owners.length > 0 ? [...new Set(owners)] : undefined }
}

/**
 * True when nobody relies on the old time, so that the move can be saved without asking. Tasks move with their meeting.
 */
export const affectsNobody = ({ seats, otherRoom, notices, prints, published, lapsing }: MoveImpact): boolean =>
  notices + prints + published + lapsing === 0 && !(otherRoom && seats > 0)
