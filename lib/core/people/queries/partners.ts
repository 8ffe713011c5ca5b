import { Prisma } from "@/lib/generated/prisma/client"
import type { Tx } from "@/lib/platform/db"

const { sql } = Prisma

/** SQL: `other` is on the list as a partner of `place`. `relink` makes all members of a party name the same one. */
export const isPartnerOf = (other: Prisma.Sql, place: Prisma.Sql): Prisma.Sql => sql`${other}.id <> ${place}.id
  AND (${other}.id = ${place}."partnerId" OR ${other}."partnerId" = ${place}.id OR ${other}."partnerId" = ${place}."partnerId")
  AND ${other}."listedUntil" IS NULL AND NOT ${other}."tasksOnly"`

/** SQL: `member` has the email address of `other`, and no phone number of their own. */
export const sharesAddress = (member: Prisma.Sql, other: Prisma.Sql): Prisma.Sql =>
  sql`EXISTS (SELECT FROM "Person" a, "Person" b WHERE a.id = ${member}."personId" AND b.id = ${other}."personId"
    AND a.email <> '' AND lower(a.email) = lower(b.email) AND a.phone IN ('', b.phone))`

/** These participation ids without those who read their mail at the address of an earlier partner among them. Callers check permissions. */
export async function oncePerSharedAddress(tx: Tx, ids: readonly string[]): Promise<string[]> {
  const rows = await tx.$queryRaw<{ id: string }[]>`
    WITH linked AS MATERIALIZED (SELECT * FROM "Participation" WHERE id = ANY(${[...ids]}::text[])
      AND ("partnerId" IS NOT NULL OR id IN (SELECT "partnerId" FROM "Participation" WHERE id = ANY(${[...ids]}::text[]))))
    SELECT member.id FROM linked member JOIN linked other ON coalesce(${isPartnerOf(sql`other`, sql`member`)}, false)
    WHERE (other."listNumber", other.id) < (member."listNumber", member.id) AND ${sharesAddress(sql`member`, sql`other`)}`
  const later = new Set(rows.map(({ id }) => id))
  return ids.filter((id) => !later.has(id))
}
