import { eventFor } from "@/lib/events/queries/access"
import type { Actor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import type { MeetingInEvent } from "../schema/asks"
import type { FeedCursor, RegisterFeed } from "../schema/register"
import { feedAfter } from "./log"
import { currentRoll } from "./roll"

/** A device that has not been heard for so long may hold entries (milliseconds). */
const SILENT = 30_000
export const isSilent = (seenAt: Date, now: Date): boolean => now.getTime() - seenAt.getTime() > SILENT

/** `silent`: doors of this meeting whose devices are not connected. */
export type BoardNews = { readonly now: number; readonly feed: RegisterFeed; readonly silent: readonly string[] }

/** What is new for a board. Null when the actor may not see the event, or the meeting is not published. */
export async function boardNews(
  actor: Actor,
  ask: MeetingInEvent,
  cursor: FeedCursor,
  now: Date,
): Promise<BoardNews | null> {
  const shared = (await eventFor(actor, ask.eventId)) && (await currentRoll(ask, now))
  if (!shared) return null
  const [{ index: _, ...feed }, devices] = await Promise.all([
    feedAfter(shared, cursor),
    db().doorDevice.findMany({
      where: { eventId: ask.eventId, openMeetingId: ask.meetingId, endedAt: null },
      select: { door: true, seenAt: true },
    }),
  ])
  const silent = devices.filter(({ seenAt }) => shared.roll.endedAt === null && seenAt && isSilent(seenAt, now))
  return { now: now.getTime(), feed, silent: [...new Set(silent.map(({ door }) => door))] }
}
