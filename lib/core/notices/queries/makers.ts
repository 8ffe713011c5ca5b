import { linkActorId } from "@/lib/kernel/actor"
import type { Tx } from "@/lib/platform/db"

/** Those of these participation ids who have made a change, with their account or by their link. `madeBy`: actor ids. */
export async function loadMakerIds(
  tx: Tx,
  eventId: string,
  ids: readonly string[],
  madeBy: readonly string[],
): Promise<Set<string>> {
  if (madeBy.length === 0) return new Set()
  const withAccount = await tx.participation.findMany({
    where: { eventId, person: { users: { some: { id: { in: [...madeBy] } } } } },
    select: { id: true },
  })
  return new Set(ids.filter((id) => withAccount.some((place) => place.id === id) || madeBy.includes(linkActorId(id))))
}
