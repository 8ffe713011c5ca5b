import { Prisma } from "@/lib/generated/prisma/client"
import type { Tx } from "@/lib/platform/db"
import { withPlacesRenamed } from "../rules/rename-places"

/** Where messages about cars keep their words: the table, its key, the column, and the column that names the module. */
const MESSAGES = [
  ["OutboxMessage", "id", "payload", "kind"],
  ["HandMessage", "key", "words", "kind"],
  ["HeardFact", "id", "value", "part"],
] as const

/** Gives places their new names in all sent and waiting messages about cars. `renamed`: by old name. */
export async function renamePlacesInMessages(tx: Tx, renamed: ReadonlyMap<string, string>): Promise<void> {
  if (renamed.size === 0) return
  const places = await tx.place.findMany({ select: { name: true } })
  const rename = withPlacesRenamed(
    renamed,
    places.map(({ name }) => name),
  )
  const marks = [...renamed.keys()].map((name) => JSON.stringify(name).slice(1, -1))
  for (const names of MESSAGES) {
    const [table, key, column, module] = names.map((name) => Prisma.raw(`"${name}"`))
    const rows = await tx.$queryRaw<{ key: string; words: unknown }[]>`
      SELECT ${key}::text AS key, ${column} AS words FROM ${table}
      WHERE ${module} = 'cars' AND EXISTS (SELECT FROM unnest(${marks}::text[]) mark WHERE position(mark IN ${column}::text) > 0)
      FOR NO KEY UPDATE`
    const changed = rows.map((row) => ({ ...row, words: rename(row.words) }))
    await tx.$executeRaw`
      UPDATE ${table} message SET ${column} = fresh.words
      FROM jsonb_to_recordset(${JSON.stringify(changed)}::jsonb) AS fresh(key text, words jsonb) WHERE message.${key}::text = fresh.key`
  }
}
