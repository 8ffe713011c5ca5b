import { eventFor } from "@/lib/core/events/queries/access"
import type { Actor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"

/** The title of a meeting, for the tab of its pages. Null when the actor may not see it. */
export async function meetingTitle(actor: Actor, eventId: string, meetingId: string): Promise<string | null> {
  if (!(await eventFor(actor, eventId))) return null
  const meeting = await db().meeting.findFirst({ where: { id: meetingId, eventId }, select: { title: true } })
  return meeting?.title ?? null
}
