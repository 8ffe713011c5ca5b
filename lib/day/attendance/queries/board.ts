import { eventFor } from "@/lib/core/events/queries/access"
import type { MeetingState } from "@/lib/core/meeting-state/schema"
import type { Actor } from "@/lib/kernel/actor"
import { db, type Tx } from "@/lib/platform/db"
import type { MeetingInEvent } from "../schema/inputs"
import type { FeedCursor, RegisterFeed } from "../schema/register"
import { feedAfter } from "./log"
import { currentRoll } from "./roll"

/** A device that has not been heard for so long may hold entries (milliseconds). It is noted every ten seconds. */
const SILENT = 20_000
export const isSilent = (seenAt: Date, now: Date): boolean => now.getTime() - seenAt.getTime() > SILENT

/** The doors of a meeting whose devices are not connected. Callers check permissions. */
export async function silentDoors({ eventId, meetingId }: MeetingInEvent, now: Date, tx: Tx = db()): Promise<string[]> {
  const devices = await tx.doorDevice.findMany({
    where: { eventId, openMeetingId: meetingId, endedAt: null },
    select: { door: true, seenAt: true },
    orderBy: { door: "asc" },
  })
  return [...new Set(devices.filter(({ seenAt }) => seenAt && isSilent(seenAt, now)).map(({ door }) => door))]
}

/** `silent`: doors of this meeting whose devices are not connected. */
export type BoardNews = {
  readonly now: number
  readonly feed: RegisterFeed
  readonly silent: readonly string[]
  readonly state: MeetingState
}

/** What is new for a board. Null when the actor may not see the event, or the meeting is not published. */
export async function boardNews(
  actor: Actor,
  input: MeetingInEvent,
  cursor: FeedCursor,
  now: Date,
): Promise<BoardNews | null> {
  const shared = (await eventFor(actor, input.eventId)) && (await currentRoll(input, now))
  if (!shared) return null
  const [{ index: _, ...feed }, silent] = await Promise.all([feedAfter(shared, cursor), silentDoors(input, now)])
  return { now: now.getTime(), feed, state: shared.state, silent: shared.roll.endedAt === null ? silent : [] }
}
