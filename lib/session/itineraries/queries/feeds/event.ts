import { db } from "@/lib/platform/db"
import { type EventLine, eventLines } from "../../rules/event-lines"
import type { Detailed } from "../../rules/session-details"
import { planFormat } from "../../schema/plan"
import { withPublishedDetails } from "./details"

export type EventFeed = { kind: "EVENT"; title: string; lines: readonly Detailed<EventLine>[]; stamp: Date }

/**
 * An event's calendar, built from its published versions only; null when there is no such event. The link is the
 * permission.
 */
export async function eventFeed(eventId: string): Promise<EventFeed | null> {
  const event = await db().event.findUnique({ where: { id: eventId }, select: { shortTitle: true } })
  if (!event) return null
  // Reads only the meetings of the stored plans. People, seats and halls are most of their size.
  const rows = await db().$queryRaw<{ publishedAt: Date; snapshot: unknown }[]>`
    SELECT "publishedAt", snapshot || '{"people": [], "halls": [], "seating": []}' AS snapshot
    FROM "PlanVersion" WHERE "eventId" = ${eventId} AND number IS NOT NULL ORDER BY number`
  const stamp = rows.at(-1)?.publishedAt ?? new Date(0)
  return {
    kind: "EVENT",
    title: event.shortTitle,
    lines: await withPublishedDetails(eventId, eventLines(rows.map((row) => planFormat.open(row.snapshot)))),
    stamp,
  }
}
