import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { type HallGeometry, hallDescription } from "@/lib/core/venues/schema"
import type { DelegateActor } from "@/lib/kernel/actor"
import { Recent } from "@/lib/kernel/recent"
import { db } from "@/lib/platform/db"
import { planFormat } from "../schema/plan"

/** Published versions never change, so what was read of them is kept. The oldest are dropped. */
const KEPT = 64

function kept<T>(read: (eventId: string, versionId: string, part: string) => Promise<T | null>) {
  const known = new Recent<Promise<T | null>>(KEPT)
  return ({ eventId }: DelegateActor, versionId: string, part: string): Promise<T | null> => {
    const key = `${eventId} ${versionId} ${part}`
    const found = known.get(key)
    if (found) return found
    const reading = read(eventId, versionId, part)
    known.set(key, reading)
    reading.then((value) => value ?? known.delete(key)).catch(() => known.delete(key))
    return reading
  }
}

/** The layout of a meeting, or a hall, in a published version of the delegate's event, by either id; null when there is none. */
export const publishedHall = kept(async (eventId, versionId, id): Promise<HallGeometry | null> => {
  const [row] = await db().$queryRaw<{ description: unknown }[]>`
    SELECT coalesce(chart->'layout', hall->'description') AS description FROM "PlanVersion" v
    LEFT JOIN jsonb_array_elements(v.snapshot->'seating') AS chart ON chart->>'meetingId' = ${id}
    JOIN jsonb_array_elements(v.snapshot->'halls') AS hall ON hall->>'id' = coalesce(chart->>'hallId', ${id})
    WHERE v.id = ${versionId} AND v."eventId" = ${eventId} AND v.status = 'PUBLISHED'`
  const description = hallDescription.safeParse(row?.description)
  return description.success ? hallGeometry(description.data) : null
})

const kinds = kept(async (eventId, versionId): Promise<ReadonlyMap<string, string> | null> => {
  const [row] = await db().$queryRaw<{ snapshot: unknown }[]>`
    SELECT snapshot || '{"people": [], "halls": [], "seating": []}' AS snapshot FROM "PlanVersion"
    WHERE id = ${versionId} AND "eventId" = ${eventId} AND status = 'PUBLISHED'`
  return row ? new Map(planFormat.open(row.snapshot).meetings.map(({ id, kind }) => [id, kind])) : null
})

/** The kind of each meeting in a published version, by id (lib/core/meetings/schema/kinds.ts). */
export const publishedKinds = async (
  delegate: DelegateActor,
  versionId: string,
): Promise<ReadonlyMap<string, string>> => (await kinds(delegate, versionId, "kinds")) ?? new Map()
