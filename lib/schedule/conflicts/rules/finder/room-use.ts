import { roomIdsOf } from "@/lib/core/meetings/rules/rooms"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import type { RoomDto } from "@/lib/core/venues/schema"
import { groupedBy } from "@/lib/kernel/grouped"
import { oncePer } from "@/lib/kernel/recent"
import { sessionsForAll } from "../for-all"
import { mealRole } from "../meals/windows"
import type { Prepared } from "../prepare"
import { seatsNeeded } from "./input"

/** A room is used for sessions like the one in question, is not used at all, is used only for other things, or is in another venue. */
export const [SIMILAR, DIFFERENT] = [0, 2] as const
const [UNUSED, ELSEWHERE] = [1, 3] as const

/** `likeness`: in how many of kind, track and length its most similar session agrees. */
export type RoomUse = { rank: number; likeness: number }

/** The stored facts by which sessions are compared. */
type Profile = { id: string; kind: string; track: string; minutes: number; seats: number; isForAll: boolean }

const profilesOf = oncePer((prepared: Prepared) =>
  oncePer((meeting: MeetingPlan): Profile => {
    const { id, kind, track = "", from, to } = meeting
    const minutes = from === null || to === null ? (meeting.minutes ?? 0) : to - from
    return {
      id,
      kind,
      track,
      minutes,
      seats: seatsNeeded(meeting, prepared),
      isForAll: sessionsForAll(prepared).has(id),
    }
  }),
)

const sessionsByRoom = oncePer(({ slots }: Prepared) =>
  groupedBy(
    slots.flatMap(({ meeting }) => (meeting ? roomIdsOf(meeting).map((roomId) => ({ roomId, meeting })) : [])),
    ({ roomId }) => roomId,
  ),
)

const isNear = (a: number, b: number, factor: number, slack = 0): boolean =>
  Math.max(a, b) <= Math.min(a, b) * factor + slack

/** Zero for sessions of another size or sort: a meal is never like a talk. */
function likenessOf(a: Profile, b: Profile): number {
  if (mealRole(a) !== mealRole(b) || a.isForAll !== b.isForAll || !isNear(a.seats, b.seats, 2, 10)) return 0
  return [
    a.kind === b.kind && a.kind !== "OTHER",
    a.track === b.track && a.track !== "",
    isNear(a.minutes, b.minutes, 1.5),
  ].filter(Boolean).length
}

/**
 * What the other sessions in a room say of its use for this meeting. That never justifies a change of venue. At an assembly,
 * size and the members' ways come first, so likeness only decides between rooms that are otherwise equal.
 */
export function usageOf(room: RoomDto, meeting: MeetingPlan | undefined, prepared: Prepared): RoomUse {
  const others = (sessionsByRoom(prepared).get(room.id) ?? []).filter((use) => use.meeting.id !== meeting?.id)
  if (!meeting) return { rank: UNUSED, likeness: 0 }
  const profileOf = profilesOf(prepared)
  const likeness = others.reduce(
    (best, use) => Math.max(best, likenessOf(profileOf(meeting), profileOf(use.meeting))),
    0,
  )
  if (!prepared.plan.settings?.hasOpenSessions) return { rank: UNUSED, likeness }
  const home = prepared.rooms.get(meeting.roomId ?? "")
  if (home && home.venueId !== room.venueId) return { rank: ELSEWHERE, likeness }
  return { rank: likeness > 0 ? SIMILAR : others.length === 0 ? UNUSED : DIFFERENT, likeness }
}
