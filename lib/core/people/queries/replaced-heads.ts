import { groupedBy } from "@/lib/kernel/grouped"
import type { Tx } from "@/lib/platform/db"
import { ON_LIST } from "./listing"
import { type GroupedPerson, groupedPeople } from "./participants"

/**
 * The heads that are too many since these people were edited. The one who was named last stays, and one who has only moved there with
 * the title goes. `wereHeads`: the edited heads as they were. Callers check permissions.
 */
export async function loadReplacedHeads(
  tx: Tx,
  eventId: string,
  editedIds: readonly string[],
  wereHeads: readonly GroupedPerson[],
): Promise<GroupedPerson[]> {
  const group = { participations: { some: { id: { in: [...editedIds] }, groupRole: "HEAD" } } }
  const heads = await tx.participation.findMany({
    where: { groupRole: "HEAD", ...ON_LIST, group },
    select: { id: true, groupId: true },
    orderBy: [{ listNumber: "asc" }, { id: "asc" }],
  })
  const claimOf = ({ id, groupId }: (typeof heads)[number]): number => {
    const was = wereHeads.find((head) => head.id === id)
    return !editedIds.includes(id) || was?.groupId === groupId ? 1 : was ? 0 : 2
  }
  const ids = [...groupedBy(heads, ({ groupId }) => groupId).values()]
    .filter((own) => own.some((head) => claimOf(head) !== 1))
    .flatMap((own) => own.toSorted((a, b) => claimOf(b) - claimOf(a)).slice(1))
    .map(({ id }) => id)
  return ids.length > 0 ? groupedPeople(eventId, tx, ids) : []
}
