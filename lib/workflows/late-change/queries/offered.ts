import { mayRunEvent } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { closedOf } from "@/lib/core/events/queries/closed"
import type { Actor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { requestsForDesk } from "./requests"

/** Whether the ordinary forms lead this user on to the review: they run the event, and it is published and not over. */
export async function offersChangePreview(actor: Actor, eventId: string): Promise<boolean> {
  const access = await eventFor(actor, eventId)
  if (!access || !mayRunEvent(actor, access.membership) || (await closedOf(eventId)).isAdjourned) return false
  return (await db().planVersion.count({ where: { eventId, status: "PUBLISHED" } })) > 0
}

/** The address of the late-change form for a reply that was just entered. Null when it changes nothing in the published plan. */
export async function findPreviewOfReply(
  actor: Actor,
  { eventId, presenceId }: { eventId: string; presenceId: string },
  now: Date,
): Promise<string | null> {
  if (!(await offersChangePreview(actor, eventId))) return null
  const { closedIds } = await closedOf(eventId)
  return (await requestsForDesk(eventId, [...closedIds], now)).get(presenceId) ?? null
}
