import type { Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { officeZone } from "@/lib/kernel/office-profile"
import { instantOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { containsIgnoringCase, escapeLike } from "@/lib/platform/like"
import { mayReadAudit } from "../policy"
import { differences } from "../rules/differences"
import type { AuditFilter, AuditLine, AuditPage } from "../schema"
import { withNames } from "./names"

const AUDIT_PAGE = 50
export const AUDIT_EXPORT = 20_000

function whereOf(filter: AuditFilter): Prisma.AuditEntryWhereInput {
  const from = filter.from ? instantOf(filter.from, "00:00", officeZone()) : null
  const to = filter.to ? instantOf(filter.to, "24:00", officeZone()) : null
  return {
    ...(filter.who ? { actorName: containsIgnoringCase(filter.who) } : {}),
    ...(filter.what ? { action: { startsWith: escapeLike(filter.what) } } : {}),
    ...(filter.eventId ? { eventId: filter.eventId } : {}),
    ...(from || to ? { at: { ...(from ? { gte: from } : {}), ...(to ? { lt: to } : {}) } } : {}),
    ...(filter.text ? { subjectTitle: containsIgnoringCase(filter.text) } : {}),
    ...(filter.before ? { id: { lt: BigInt(filter.before) } } : {}),
  }
}

/** Titles of existing events by id. Entries of deleted events show the id. */
async function titlesOf(ids: readonly string[]): Promise<Map<string, string>> {
  const events = await db().event.findMany({ where: { id: { in: [...ids] } }, select: { id: true, shortTitle: true } })
  return new Map(events.map((event) => [event.id, event.shortTitle]))
}

/** One page of the audit log, newest first, with the cursor of the next page. Null when the actor may not read it. */
export async function auditPage(
  actor: Actor,
  filter: AuditFilter,
  size = AUDIT_PAGE,
  skip = 0,
): Promise<AuditPage | null> {
  if (!mayReadAudit(actor)) return null
  const rows = await db().auditEntry.findMany({ where: whereOf(filter), orderBy: { id: "desc" }, skip, take: size + 1 })
  const shown = rows.slice(0, size)
  const titles = await titlesOf([...new Set(shown.flatMap((row) => row.eventId ?? []))])
  const changes = await withNames(shown.map((row) => differences(row.before, row.after)))
  const lines: AuditLine[] = shown.map((row, index) => ({
    id: String(row.id),
    at: row.at.toISOString(),
    actorName: row.actorName,
    address: row.address ?? "",
    action: row.action,
    eventTitle: row.eventId ? (titles.get(row.eventId) ?? "") : "",
    subjectKind: row.subjectKind,
    subjectTitle: row.subjectTitle,
    differences: changes[index] ?? [],
  }))
  return { lines, older: rows.length > size ? String(shown.at(-1)?.id) : null }
}

/** How many entries pass the filter, up to `most`. Null when the actor may not read the log. */
export const auditCount = async (actor: Actor, filter: AuditFilter, most: number): Promise<number | null> =>
  mayReadAudit(actor) ? db().auditEntry.count({ where: whereOf(filter), orderBy: { id: "desc" }, take: most }) : null

/** The first parts of the actions in the log ("meeting", "people" …), for the filter. */
export async function auditNouns(actor: Actor): Promise<string[]> {
  if (!mayReadAudit(actor)) return []
  // Jumps from one noun to the next in the index instead of reading every entry ("/" is the character after ".").
  const rows = await db().$queryRaw<{ noun: string }[]>`
    WITH RECURSIVE found AS (
      (SELECT split_part(action, '.', 1) AS noun FROM "AuditEntry" ORDER BY action COLLATE "C" LIMIT 1)
      UNION ALL
      SELECT (SELECT split_part(action, '.', 1) FROM "AuditEntry" WHERE action COLLATE "C" > found.noun || '/'
        ORDER BY action COLLATE "C" LIMIT 1)
      FROM found WHERE found.noun IS NOT NULL
    )
    SELECT noun FROM found WHERE noun IS NOT NULL`
  return rows.map((row) => row.noun)
}
