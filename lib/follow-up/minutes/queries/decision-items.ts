import { itemsWhere } from "@/lib/follow-up/follow-up/queries/items"
import type { Item } from "@/lib/follow-up/follow-up/schema/item"
import type { Tx } from "@/lib/platform/db"

type Followed = { readonly id: string; readonly itemId: string | null }

/** The items of these decisions, each with its own. A decision for several units has an item for each, and its row names the first. */
export async function itemsOfDecisions<Decision extends Followed>(
  tx: Tx,
  decisions: readonly Decision[],
): Promise<{ item: Item; decision: Decision }[]> {
  const followed = decisions.filter(({ itemId }) => itemId !== null)
  if (followed.length === 0) return []
  const items = await itemsWhere(tx, {
    OR: [
      { id: { in: followed.flatMap(({ itemId }) => itemId ?? []) } },
      { sourceKind: "decision", sourceId: { in: followed.map(({ id }) => id) }, state: { not: "withdrawn" } },
    ],
  })
  return items.flatMap((item) => {
    const decision = followed.find(({ id, itemId }) => itemId === item.id || id === item.sourceId)
    return decision ? { item, decision } : []
  })
}
