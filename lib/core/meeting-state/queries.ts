import { z } from "zod"
import { db, type Tx } from "@/lib/platform/db"
import { MEETING_PHASES, type MeetingState, type MeetingStates, NO_STATE } from "./schema"

const storedPhase = z.enum(MEETING_PHASES)

/** The states of these meetings, or of all meetings of an event, in one query. Callers check permissions. */
export async function meetingStates(
  of: { readonly eventId: string } | { readonly meetingIds: readonly string[] },
  tx: Tx = db(),
): Promise<MeetingStates> {
  const rows = await tx.meetingState.findMany({
    where: "eventId" in of ? { eventId: of.eventId } : { meetingId: { in: [...of.meetingIds] } },
  })
  const states = new Map<string, MeetingState>(
    rows.map(({ meetingId, phase, since, reason }) => [
      meetingId,
      { phase: storedPhase.parse(phase), since: since.getTime(), reason },
    ]),
  )
  return (meetingId) => states.get(meetingId) ?? NO_STATE
}

/** The state of one meeting. Callers check permissions. */
export const stateOfMeeting = async (meetingId: string, tx: Tx = db()): Promise<MeetingState> =>
  (await meetingStates({ meetingIds: [meetingId] }, tx))(meetingId)
