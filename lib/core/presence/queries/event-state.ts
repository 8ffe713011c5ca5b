import type { EventState } from "@/lib/core/contracts/change"
import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import { participantsOf } from "@/lib/core/people/queries/participants"
import { db, type Tx } from "@/lib/platform/db"
import { presenceOf } from "./presence"

/** The people and meetings of an event as they are stored, and who is away. Callers check permissions. */
export const stateOfEvent = async (eventId: string, tx: Tx = db()): Promise<EventState> => ({
  participants: await participantsOf(eventId, tx),
  meetings: await meetingPlansOf(eventId, tx),
  presence: await presenceOf(eventId, tx),
})
