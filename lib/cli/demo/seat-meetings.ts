import type { MeetingKind } from "@/lib/core/meetings/schema/kinds"
import type { Actor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { createAndArrangePlan } from "@/lib/seating/store/plan"
import { must } from "./must"

/** Arranges seats for the preparatory meeting, the plenaries and the presidium's meetings in rooms with a hall. */
export async function seatMeetings(actor: Actor, eventId: string): Promise<void> {
  const meetings = await db().meeting.findMany({
    where: {
      eventId,
      kind: { in: ["PREPARATORY", "PLENARY", "PRESIDIUM"] satisfies MeetingKind[] },
      room: { hall: { isNot: null } },
    },
    orderBy: { startsAt: "asc" },
  })
  for (const meeting of meetings)
    must(`seats of ${meeting.code}`, await createAndArrangePlan(actor, eventId, meeting.id))
}
