import type { Prisma } from "@/lib/generated/prisma/client"
import { db, type Tx } from "@/lib/platform/db"
import { planOfRow } from "../rules/stored"
import type { MeetingPlan } from "../schema"

/** The relations of a meeting that belong to its plan. */
export const wholeMeeting = {
  scopes: { orderBy: { position: "asc" } },
  agenda: { orderBy: { position: "asc" } },
} satisfies Prisma.MeetingInclude

/** The meetings of an event by position, or one of them. Callers check permissions. */
export async function meetingPlansOf(
  eventId: string,
  tx: Tx = db(),
  meetingId: string | null = null,
): Promise<MeetingPlan[]> {
  const rows = await tx.meeting.findMany({
    where: { eventId, ...(meetingId === null ? {} : { id: meetingId }) },
    include: wholeMeeting,
    orderBy: [{ position: "asc" }, { startsAt: "asc" }, { id: "asc" }],
  })
  return rows.map(planOfRow)
}
