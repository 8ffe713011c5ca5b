import { Prisma } from "@/lib/generated/prisma/client"
import type { Tx } from "@/lib/platform/db"
import type { LinkedEntry } from "../rules/chain"

/** The hash of what may be erased from an entry for a person's sake. The salt keeps it from being guessed afterwards. */
export const ERASABLE = Prisma.sql`sha256(convert_to(coalesce(e.salt::text, '') ||
  jsonb_build_array(e."actorName", e."subjectTitle", e.address, e.before, e.after)::text, 'UTF8'))`

/**
 * Entries with their hashes, in the order of their ids. Computed by the database, so that what people wrote need not leave it.
 */
export const linkedEntries = (tx: Tx, after: bigint, through: bigint, most = 1_000_000_000): Promise<LinkedEntry[]> =>
  tx.$queryRaw<LinkedEntry[]>`
    SELECT e.id, sha256(convert_to(jsonb_build_array(e.id, floor(extract(epoch FROM e.at) * 1000)::bigint, e."actorId",
      e."eventId", e.action, e."subjectKind", e."subjectId")::text, 'UTF8') || coalesce(e.erased, ${ERASABLE})) AS hash
    FROM "AuditEntry" e WHERE e.id > ${after} AND e.id <= ${through} ORDER BY e.id LIMIT ${most}`
