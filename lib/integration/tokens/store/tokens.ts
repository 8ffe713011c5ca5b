import { randomBytes } from "node:crypto"
import { writeAudit } from "@/lib/core/audit/store"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction } from "@/lib/platform/db"
import { mayMakeTokenFor } from "../policy"
import { visibleTokens } from "../queries"
import { TOKEN_PREFIX, tokenHash } from "../rules"
import { type CreateToken, MOST_TOKENS } from "../schema"

/** Makes a token, which is returned this once. Refusals: not_allowed, no_such_account (also a disabled one), too_many_tokens. */
export const createToken = (actor: Actor, userId: string, { days, ...input }: CreateToken, now: Date) =>
  inTransaction<Outcome<{ token: string }>>(async (tx) => {
    if (!mayMakeTokenFor(actor, userId)) return refuse({ code: "not_allowed" })
    await tx.$queryRaw`SELECT 1 FROM "User" WHERE id = ${userId} FOR NO KEY UPDATE`
    const user = await tx.user.findFirst({ where: { id: userId, disabledAt: null }, select: { loginName: true } })
    if (!user) return refuse({ code: "no_such_account" })
    if ((await tx.apiToken.count({ where: { userId } })) >= MOST_TOKENS)
      return refuse({ code: "too_many_tokens", most: MOST_TOKENS })
    const token = TOKEN_PREFIX + randomBytes(32).toString("base64url")
    const expiresAt = days === undefined ? null : new Date(now.getTime() + days * 86_400_000)
    const { id } = await tx.apiToken.create({
      data: {
        ...input,
        areas: [...new Set(input.areas)],
        userId,
        tokenHash: tokenHash(token),
        createdAt: now,
        expiresAt,
      },
    })
    await writeAudit(tx, actor, {
      action: "token.create",
      subject: { kind: "token", id, title: input.name },
      after: {
        ...user,
        tokenWrites: input.writes,
        tokenPrivateFields: input.privateFields,
        until: expiresAt?.toISOString() ?? null,
      },
    })
    return accept({ token })
  })

/** Ends a token at once. Refuses no_such_token, also for one that the actor does not see. */
export const revokeToken = (actor: Actor, { tokenId }: { tokenId: string }) =>
  inTransaction<Outcome<null>>(async (tx) => {
    const where = { id: tokenId, ...visibleTokens(actor) }
    const token = await tx.apiToken.findFirst({ where, select: { name: true, user: { select: { loginName: true } } } })
    if (!token || (await tx.apiToken.deleteMany({ where })).count === 0) return refuse({ code: "no_such_token" })
    const subject = { kind: "token", id: tokenId, title: token.name }
    await writeAudit(tx, actor, { action: "token.revoke", subject, before: token.user })
    return accept(null)
  })
