import { db } from "@/lib/platform/db"

/**
 * For an event that users never meet as one, the meeting that it holds, or null when it holds none. Undefined for an ordinary
 * event. Callers check permissions.
 */
export async function containedMeeting(eventId: string): Promise<{ id: string; title: string } | null | undefined> {
  const { kind } = await db().event.findUniqueOrThrow({ where: { id: eventId }, select: { kind: true } })
  if (kind === "event") return undefined
  return db().meeting.findFirst({ where: { eventId }, select: { id: true, title: true }, orderBy: { id: "asc" } })
}
