import { goneAmong } from "@/lib/day/attendance/queries/gone"
import type { Tx } from "@/lib/platform/db"
import { type Item, isAtWork } from "../schema/item"

/** Its owner, and the persons whose help is still owed. */
const doersOf = ({ ownerId, helpers }: Item): string[] =>
  [ownerId, ...helpers.filter(({ answeredOn }) => answeredOn === null).map(({ personId }) => personId)].filter(
    (id) => id !== null,
  )

/**
 * The ids of those of these items at work whose owner or helper has died or lost their mandate since the item was opened. The work
 * may well stay with a former deputy, so any later step of the supervisor settles it. Callers check permissions.
 */
export async function itemsOfTheGone(tx: Tx, items: readonly Item[], now: Date): Promise<Set<string>> {
  const atWork = items.filter(({ state }) => isAtWork(state))
  const gone = await goneAmong(tx, atWork.flatMap(doersOf), now)
  const unsettled = atWork.flatMap((item) =>
    doersOf(item)
      .map((personId) => gone.get(personId))
      .filter((since) => since !== undefined)
      .map((since) => ({
        id: item.id,
        createdAt: { lt: since },
        steps: { none: { byUserId: item.supervisorId, at: { gte: since } } },
      })),
  )
  if (unsettled.length === 0) return new Set()
  const rows = await tx.followUpItem.findMany({ where: { OR: unsettled }, select: { id: true } })
  return new Set(rows.map(({ id }) => id))
}
