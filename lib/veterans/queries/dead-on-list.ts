import { deadBefore } from "@/lib/core/directory/queries/deaths"
import type { Tx } from "@/lib/platform/db"
import type { DeathFacts } from "../facts"

export async function installation(tx: Tx, { event }: { event: { id: string } }): Promise<DeathFacts["dead"]> {
  const places = await tx.$queryRaw<{ id: string }[]>`
    SELECT place.id FROM "Death" JOIN "Participation" place USING ("personId") WHERE place."eventId" = ${event.id} AND place."listedUntil" IS NULL`
  const ids = places.map(({ id }) => id)
  return [...(await deadBefore(ids, tx))].map(([id, name]) => ({ id, name }))
}
