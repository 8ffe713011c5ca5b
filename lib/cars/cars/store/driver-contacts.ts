import { DRIVER_CONTACT } from "@/lib/core/people/store/addresses"
import { Prisma } from "@/lib/generated/prisma/client"
import type { Tx } from "@/lib/platform/db"

type Contact = { readonly name: string; readonly phone: string }

const NOTES = Prisma.sql`"HeardFact" WHERE part = ${DRIVER_CONTACT} AND "participationId" IN (SELECT "personId" FROM "Driver")`

export const hasEditedContacts = async (tx: Tx): Promise<boolean> =>
  (await tx.$queryRaw<unknown[]>`SELECT 1 FROM ${NOTES} LIMIT 1`).length > 0

/** Removes the notes of edited drivers, and returns the names and numbers that their passengers know, by person id. */
export async function takeFormerContacts(tx: Tx): Promise<Map<string, Contact>> {
  const notes = await tx.$queryRaw<{ key: string; value: Contact }[]>`
    WITH taken AS (DELETE FROM ${NOTES} RETURNING id, key, value) SELECT DISTINCT ON (key) key, value FROM taken ORDER BY key, id`
  return new Map(notes.map(({ key, value }) => [key, value]))
}
