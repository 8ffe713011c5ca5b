import type { EventHead } from "@/lib/core/events/schema"
import { toMinutes } from "@/lib/kernel/interval"
import { conflictPlanOf } from "@/lib/schedule/conflicts/queries/plan"
import type { Loss } from "../rules/from-plan/candidates"
import { type Rearrangement, withoutRoom } from "../rules/without-room"

/**
 * The smallest re-arrangement of an event's draft when a room is lost for a while (see `withoutRoom`). Plain data in and out, so
 * it can run beside the web server: `runAside("lib/schedule/arrangement/queries/without-room", { rearrangedWithoutRoom })(event, loss, now)`.
 * Writes nothing. Callers check permissions.
 */
export const rearrangedWithoutRoom = async (
  event: EventHead,
  loss: Loss,
  now: Date,
  prefer: "room" | "time" = "room",
): Promise<Rearrangement> => withoutRoom(await conflictPlanOf(event), loss, { now: toMinutes(now), prefer })
