import { createHash, randomBytes } from "node:crypto"
import { writeAudit } from "@/lib/core/audit/store"
import { beginNewOffice } from "@/lib/core/office/store/settings"
import { DEFAULT_PROFILE, setOfficeProfile } from "@/lib/kernel/office-profile"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { clock } from "@/lib/platform/clock"
import { db, inTransaction, type Tx, transaction } from "@/lib/platform/db"
import { hashPassword } from "@/lib/platform/password-hash"
import { signInRulesOf } from "../queries/sign-in-rules"
import { decidePassword, type PasswordRefusal } from "../rules/passwords"
import type { Claim } from "../schema"
import { storeSignInRules } from "./sign-in-rules"

const CLAIM_HOURS = 24

const hashOf = (token: string): string => createHash("sha256").update(token).digest("hex")

/** Claims and new claim links run one at a time. */
const oneAtATime = (tx: Tx) => tx.$executeRaw`SELECT pg_advisory_xact_lock(hashtext('administrator-claim'))`

/**
 * Creates a one-time token (24 hours) for the first administrator and invalidates earlier ones. Null once any account
 * exists. Only the hash is stored, so show the token now.
 */
export async function issueClaim(): Promise<{ token: string } | null> {
  return await transaction(async (tx) => {
    await oneAtATime(tx)
    if ((await tx.user.count()) > 0) return null
    await tx.claimToken.deleteMany({ where: { usedAt: null } })
    const token = randomBytes(32).toString("base64url")
    const expiresAt = new Date(clock.now().getTime() + CLAIM_HOURS * 3_600_000)
    await tx.claimToken.create({ data: { tokenHash: hashOf(token), createdAt: clock.now(), expiresAt } })
    return { token }
  })
}

export type ClaimRefusal = { readonly code: "claim_not_valid" } | PasswordRefusal

/** Whether nobody has made the first account yet. */
export const isUnclaimed = async (): Promise<boolean> => (await db().user.count()) === 0

/** Whether the token is still valid, for the page before the form is filled in. */
export async function claimIsOpen(token: string): Promise<boolean> {
  const row = await db().claimToken.findUnique({ where: { tokenHash: hashOf(token) } })
  return row !== null && !row.usedAt && row.expiresAt > clock.now() && (await isUnclaimed())
}

/**
 * Creates the first account, an administrator with a password of their choice. Of several simultaneous claims one
 * succeeds.
 */
export async function claimAdministrator(input: Claim): Promise<Outcome<{ userId: string }, ClaimRefusal>> {
  const { passwordLength } = await signInRulesOf()
  const decision = decidePassword(input.password, input, passwordLength)
  if (!decision.ok) return decision
  const passwordHash = await hashPassword(input.password)
  const { profile = DEFAULT_PROFILE } = input
  const claimed = await inTransaction(async (tx): Promise<Outcome<{ userId: string }, ClaimRefusal>> => {
    await oneAtATime(tx)
    const now = clock.now()
    const taken = await tx.claimToken.updateMany({
      where: { tokenHash: hashOf(input.token), usedAt: null, expiresAt: { gt: now } },
      data: { usedAt: now },
    })
    if (taken.count !== 1 || (await tx.user.count()) > 0) return refuse({ code: "claim_not_valid" })
    const { loginName, displayName, email = null } = input
    const user = await tx.user.create({
      data: {
        loginName,
        displayName,
        email,
        role: "ADMINISTRATOR",
        passwordHash,
        mustChangePassword: false,
        createdAt: clock.now(),
      },
    })
    await beginNewOffice(tx, profile)
    await storeSignInRules(tx, { ...(await signInRulesOf(tx)), resetsByMail: true })
    const actor = { kind: "user", id: user.id, name: displayName, role: "ADMINISTRATOR" } as const
    const subject = { kind: "account", id: user.id, title: loginName }
    await writeAudit(tx, actor, {
      action: "account.claim",
      subject,
      after: { loginName, displayName, ...(email && { email }), role: user.role, ...input.profile },
    })
    return accept({ userId: user.id })
  })
  if (claimed.ok) setOfficeProfile(profile)
  return claimed
}
