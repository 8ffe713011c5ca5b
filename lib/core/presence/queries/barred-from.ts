import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import { clock } from "@/lib/platform/clock"
import type { Tx } from "@/lib/platform/db"
import { exclusionAt } from "../rules/at-meeting"
import { occasionsOfEvent } from "../rules/is-here"
import { heldOf } from "../rules/meeting-lists"
import type { Occasion } from "../rules/scope"
import { withOtherSources } from "./sources"

/** The ids of those whom their mandate or death keeps from this meeting, or else from the rest of the event. Callers check permissions. */
export async function barredFrom(tx: Tx, eventId: string, meetingId: string | null): Promise<string[]> {
  const presence = await withOtherSources(tx, { eventIds: [eventId] }, [])
  if (presence.size === 0) return []
  const event = await tx.event.findUniqueOrThrow({
    where: { id: eventId },
    select: { startsOn: true, endsOn: true, zone: true },
  })
  const meetings = await meetingPlansOf(eventId, tx)
  const meeting = meetings.find(({ id }) => id === meetingId)
  const occasions: Occasion[] = meeting ? [heldOf(meeting)] : occasionsOfEvent(event, meetings, clock.now())
  return [...presence.keys()].filter((id) =>
    occasions
      .map((occasion) => exclusionAt(presence, id, occasion))
      .every((exclusion) => exclusion && exclusion !== "unlisted"),
  )
}
