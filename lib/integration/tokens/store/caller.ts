import type { Role } from "@/lib/kernel/actor"
import { db, PREPARED } from "@/lib/platform/db"
import { hasExpired, tokenHash } from "../rules"
import type { Caller, TokenRights } from "../schema"

/** A token in use says so at most this often. */
const USED_EVERY_MS = 60_000

type Found = TokenRights & { userId: string; displayName: string; role: Role; usedAt: Date | null; asOf: Date }

/**
 * Who calls with this token, with the role that the account has at this moment. Null when the token is unknown, revoked or expired,
 * or its account is disabled.
 */
export async function callerOf(secret: string, now: Date): Promise<Caller | null> {
  const [found] = await db().$queryRaw<Found[]>`
    ${PREPARED} SELECT t.id, t.name, t.writes, t."privateFields", t.areas, t."expiresAt", t."usedAt", t."userId",
      u."displayName", u.role::text AS role, changes_complete_until() AS "asOf"
    FROM "ApiToken" t JOIN "User" u ON u.id = t."userId" WHERE t."tokenHash" = ${tokenHash(secret)} AND u."disabledAt" IS NULL`
  if (!found || hasExpired(found, now)) return null
  const { userId, displayName, role, usedAt, asOf, ...token } = found
  if (usedAt === null || now.getTime() - usedAt.getTime() > USED_EVERY_MS)
    await db().apiToken.updateMany({ where: { id: token.id, usedAt }, data: { usedAt: now } })
  return { actor: { kind: "user", id: userId, name: displayName, role }, token, asOf }
}
