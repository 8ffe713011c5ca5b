import { Prisma } from "@/lib/generated/prisma/client"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { type Collection, revisionsOf } from "../queries/collection"

/** Locks a row of a collection that is `revisedByChanges`, and refuses changed_meanwhile if the caller has seen another revision. */
export async function checkRevision(tx: Tx, of: Collection, id: string, seen: unknown): Promise<Outcome<null>> {
  if (seen === undefined) return accept(null)
  await tx.$executeRaw`SELECT FROM ${Prisma.raw(`"${of.table}"`)} WHERE id = ${id} FOR NO KEY UPDATE`
  const revision = (await revisionsOf(of, [id], tx)).get(id) ?? 0
  return revision === seen ? accept(null) : refuse({ code: "changed_meanwhile" })
}
