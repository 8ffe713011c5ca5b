import { Recent } from "@/lib/kernel/recent"
import { db } from "@/lib/platform/db"
import { type SessionDetails, sessionDetails, withDetails } from "../../rules/session-details"
import { PLAN_KEY, planAsPublished } from "../stored-plan"

/** Calendars ask every hour for many events, whose whole plans are too large to keep. */
const known = new Recent<ReadonlyMap<string, SessionDetails>>(200)

/** The details of the sessions of a published version, by their ids. Callers check permissions. */
export async function publishedDetails(
  version: Parameters<typeof planAsPublished>[1],
): Promise<ReadonlyMap<string, SessionDetails>> {
  const key = `${version.id} ${version.snapshotStamp}`
  return known.get(key) ?? known.set(key, sessionDetails(await planAsPublished(db(), version)))
}

/** Calendar lines of an event with the descriptions, tracks and speakers of its latest published version. Callers check permissions. */
export async function withPublishedDetails<Line extends Parameters<typeof withDetails>[0][number]>(
  eventId: string,
  lines: readonly Line[],
): Promise<ReturnType<typeof withDetails<Line>>> {
  const version = await db().planVersion.findFirst({
    where: { eventId, status: "PUBLISHED" },
    orderBy: { number: "desc" },
    select: { ...PLAN_KEY, number: true },
  })
  if (!version?.number) return [...lines]
  return withDetails(lines, await publishedDetails(version), version.number)
}
