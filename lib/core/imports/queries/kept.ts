import { Prisma } from "@/lib/generated/prisma/client"
import type { Tx } from "@/lib/platform/db"

/** A search finds at most so many records by their kept columns. */
const MOST_FOUND = 10_000

/** The records of a table whose kept columns hold all the words of a search. */
export async function idsKeeping(tx: Tx, table: Prisma.ModelName, search: string): Promise<string[]> {
  const rows = await tx.$queryRaw<{ id: string }[]>`
    SELECT id FROM ${Prisma.raw(`"${table}"`)} WHERE "keptColumns" <> '[]' AND NOT EXISTS (
      SELECT FROM unnest(${search.toLowerCase().split(/\s+/)}::text[]) word WHERE NOT EXISTS (
        SELECT FROM jsonb_array_elements("keptColumns") kept WHERE strpos(lower(kept->>'text'), word) > 0))
    ORDER BY id DESC LIMIT ${MOST_FOUND}`
  return rows.map(({ id }) => id)
}
