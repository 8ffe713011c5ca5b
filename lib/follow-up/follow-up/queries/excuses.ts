import type { Tx } from "@/lib/platform/db"
import type { Excuse, Item } from "../schema/item"

/** The excuses of those of these items that wait to be accepted. `cutOff`: the last day whose steps count. */
async function excusesOf(
  tx: Tx,
  items: readonly Pick<Item, "id" | "state" | "answerPath">[],
  cutOff = "9999",
): Promise<ReadonlyMap<string, Excuse>> {
  const ids = items.filter(({ state, answerPath }) => state === "assigned" && !answerPath).map(({ id }) => id)
  if (ids.length === 0) return new Map()
  const rows = await tx.$queryRaw<{ id: string; excuse: Excuse | null }[]>`
    SELECT item.id, CASE
      WHEN item.state = 'assigned' AND coalesce(item."ownerId", unit."liaisonId") IS NULL THEN 'nobody'
      WHEN item.state = 'assigned' AND (SELECT bool_and(m."toldAt" IS NULL) AND count(DISTINCT place."personId") =
          (SELECT count(*) FROM "Person" WHERE id IN (item."ownerId", unit."liaisonId"))
        FROM "Participation" place JOIN "HandMessage" m ON m."participationId" = place.id
        WHERE place."personId" IN (item."ownerId", unit."liaisonId")
          AND m.words->'lines' @> jsonb_build_array(jsonb_build_object('about', item.id))) THEN 'untold'
      WHEN (SELECT kind FROM "FollowUpStep" WHERE "itemId" = item.id AND kind IN ('extend', 'handOver') AND "knownOn" <= ${cutOff}
        ORDER BY position DESC LIMIT 1) = 'extend' THEN 'extended' END AS excuse
    FROM "FollowUpItem" item JOIN "Unit" unit ON unit.id = item."unitId" WHERE item.id = ANY(${ids})`
  return new Map(rows.flatMap(({ id, excuse }) => (excuse ? [[id, excuse] as const] : [])))
}

/** These items, each with its excuse. */
export async function withExcuses<Own extends Item>(tx: Tx, items: readonly Own[], cutOff?: string): Promise<Own[]> {
  const excuses = await excusesOf(tx, items, cutOff)
  return items.map((item) => (excuses.has(item.id) ? { ...item, excuse: excuses.get(item.id) } : item))
}
