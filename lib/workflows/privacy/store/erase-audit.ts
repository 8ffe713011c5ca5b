import { ERASABLE } from "@/lib/core/audit/queries/linked"
import { Prisma } from "@/lib/generated/prisma/client"
import type { Erased } from "@/lib/kernel/tables/erased"
import type { Tx } from "@/lib/platform/db"
import { detailsPattern, longerNamesPattern, namePattern } from "../rules/without-name"

/** What an entry `e` holds in words. Its actor counts unless it is an account, whose name stays. */
const TEXTS = Prisma.sql`concat_ws(' ', e."subjectTitle", e.before::text, e.after::text,
  CASE WHEN e."actorId" LIKE 'link:%' OR e."actorId" = 'system' THEN e."actorName" END)`

/** SQL: whether a text contains one of `marks`, the person's phone or address, or their name where it can mean nobody else. */
export const mentions = (text: Prisma.Sql, who: Erased, marks: readonly string[]): Prisma.Sql =>
  Prisma.sql`EXISTS (SELECT 1 FROM (SELECT ${text} AS text OFFSET 0) stored WHERE stored.text ~* ${detailsPattern(who)}
    OR EXISTS (SELECT 1 FROM unnest(${[...marks]}::text[]) AS mark WHERE position(mark IN stored.text) > 0)
    OR NOT ${who.shared} AND regexp_replace(stored.text, ${longerNamesPattern(who)}, '|', 'g') ~ ${namePattern(who)})`

/** SQL: whether a row's `eventId` is one of these. Null stands for all events. */
export const inEvents = (eventIds: readonly string[] | null): Prisma.Sql =>
  eventIds ? Prisma.sql`"eventId" = ANY(${[...eventIds]})` : Prisma.sql`true`

async function eraseEntries(tx: Tx, where: Prisma.Sql, pseudonym: string): Promise<void> {
  await tx.$executeRaw`
    WITH about AS (SELECT e.id, ${ERASABLE} AS digest FROM "AuditEntry" e WHERE e.erased IS NULL AND (${where}))
    SELECT audit_erase(array_agg(id), array_agg(digest), ${pseudonym}) FROM about HAVING count(*) > 0`
}

/** For a record that was the person's alone and does not bear their name, such as a private place. */
export const eraseSubjectFromAudit = (tx: Tx, kind: string, title: string, pseudonym: string): Promise<void> =>
  eraseEntries(tx, Prisma.sql`e."subjectKind" = ${kind} AND position(${title} IN e."subjectTitle") > 0`, pseudonym)

/**
 * Takes the values out of every audit entry about the person, by the person, or that contains the name or one of `details`.
 * What happened, when, and by whom in the office stays, and the chain stays provable (lib/core/audit/queries/linked.ts).
 */
export async function eraseFromAudit(
  tx: Tx,
  eventIds: readonly string[] | null,
  who: Erased,
  details: readonly string[],
): Promise<void> {
  const known = [...who.ids]
  const about = Prisma.sql`e."subjectId" = ANY(${known}) OR e."actorId" = ANY(${known.map((id) => `link:${id}`)})
    OR (e."eventId" IS NULL OR ${inEvents(eventIds)}) AND ${mentions(TEXTS, who, details)}`
  await eraseEntries(tx, about, who.pseudonym)
}
