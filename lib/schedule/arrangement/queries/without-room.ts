import type { EventHead } from "@/lib/core/events/schema"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { toMinutes } from "@/lib/kernel/interval"
import { conflictPlanOf } from "@/lib/schedule/conflicts/queries/plan"
import type { ConflictPlan, OutsideHold } from "@/lib/schedule/conflicts/schema"
import type { Loss } from "../rules/from-plan/candidates"
import { type Rearrangement, withoutRoom } from "../rules/without-room"

/** The plan with other meetings, in which the draft's own places still take their rooms. */
function startingFrom(plan: ConflictPlan, meetings: readonly MeetingPlan[]): ConflictPlan {
  const drafted = plan.meetings.flatMap(({ id, title, from, to, roomId, cancelled }): OutsideHold | [] => {
    const isKnown = meetings.some((own) => own.id === id && own.from === from && own.to === to && own.roomId === roomId)
    return isKnown || cancelled || from === null || to === null || roomId === null
      ? []
      : {
          subjectKind: "ROOM",
          subjectId: roomId,
          from,
          to,
          heldFrom: from,
          heldTo: to,
          causeId: id,
          title,
          venueId: null,
        }
  })
  return { ...plan, meetings, outside: [...plan.outside, ...drafted] }
}

/**
 * The smallest re-arrangement of an event's draft when a room is lost for a while (see `withoutRoom`). Plain data in and out, so
 * it can run beside the web server: `runAside("lib/schedule/arrangement/queries/without-room", { rearrangedWithoutRoom })(event, loss, now)`.
 * `known`: the meetings as they were published, from which it then starts. Writes nothing. Callers check permissions.
 */
export const rearrangedWithoutRoom = async (
  event: EventHead,
  loss: Loss,
  now: Date,
  prefer: "room" | "time" = "room",
  known?: readonly MeetingPlan[],
): Promise<Rearrangement> => {
  const plan = await conflictPlanOf(event)
  return withoutRoom(known ? startingFrom(plan, known) : plan, loss, { now: toMinutes(now), prefer })
}
