import type { MeetingPlan } from "@/lib/core/meetings/schema"
import type { Tx } from "@/lib/platform/db"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { atPublishedPlace } from "@/lib/session/itineraries/rules/published-place"
import { movedBy } from "../rules/record"
import { unpublishedRecords } from "./unpublished"

/**
 * Gives a meeting the time and room from which a late change starts: the published ones, or those of a late change that is submitted
 * already. Other moves stay in the draft. Callers check permissions.
 */
export async function loadKnownPlaces(tx: Tx, eventId: string): Promise<(meeting: MeetingPlan) => MeetingPlan> {
  const published = (await latestPublished(tx, eventId))?.snapshot
  const records = (await unpublishedRecords(tx, eventId)).map(({ record }) => record)
  const movedIds = movedBy(records.filter(({ toArrange }) => !toArrange))
  return (meeting) => (movedIds.has(meeting.id) ? meeting : atPublishedPlace(meeting, published))
}
