import { Recent } from "@/lib/kernel/recent"
import { db, type Tx } from "@/lib/platform/db"

/** The prints that show where people sit. */
const SEAT_PRINTS = ["seat-chart", "index", "name-cards", "read-aloud", "table-plan", "floor-plan", "poster"]

/** By version, because a published plan never changes. */
const cache = new Recent<string[]>(32)

async function loadMeetingsWithPublishedSeats(eventId: string, tx: Tx): Promise<string[]> {
  const version = await tx.planVersion.findFirst({
    where: { eventId, status: "PUBLISHED" },
    orderBy: { number: "desc" },
    select: { id: true },
  })
  if (!version) return []
  const cached = cache.get(version.id)
  if (cached) return cached
  const rows = await tx.$queryRaw<{ id: string }[]>`
    SELECT plan->>'meetingId' AS id FROM "PlanVersion", jsonb_array_elements(snapshot->'seating') AS plan
    WHERE "PlanVersion".id = ${version.id} AND plan->'seats' <> '[]'::jsonb`
  return cache.set(
    version.id,
    rows.map(({ id }) => id),
  )
}

/**
 * The ids of the meetings whose seats are settled: published, printed, or moved by hand. A change then moves as few people as it
 * can. Callers check permissions.
 */
export async function loadSettledMeetings(eventId: string, tx: Tx = db()): Promise<Set<string>> {
  const published = await loadMeetingsWithPublishedSeats(eventId, tx)
  const rows = await tx.$queryRaw<{ id: string }[]>`
    SELECT "meetingId" AS id FROM "PrintRecord"
    WHERE "eventId" = ${eventId} AND kind = ANY(${SEAT_PRINTS}::text[]) AND "meetingId" IS NOT NULL
    UNION SELECT plan."meetingId" FROM "SeatingPlan" plan, LATERAL (
      SELECT 1 FROM "SeatAssignment" WHERE "planId" = plan.id AND (reason IS NULL OR reason = 'null'::jsonb) LIMIT 1) by_hand
    WHERE plan."eventId" = ${eventId} AND plan."meetingId" <> ALL(${published}::text[])`
  return new Set([...published, ...rows.map(({ id }) => id)])
}

/** How many people have a settled seat at a meeting. Callers check permissions. */
export async function countSettledSeats(eventId: string, meetingId: string): Promise<number> {
  const settled = await loadSettledMeetings(eventId)
  return settled.has(meetingId) ? db().seatAssignment.count({ where: { plan: { meetingId } } }) : 0
}
