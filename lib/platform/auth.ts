import { cookies } from "next/headers"
import { redirect } from "next/navigation"
import { cache } from "react"
import { Prisma } from "@/lib/generated/prisma/client"
import { OFFICERS, type Role, type UserActor } from "@/lib/kernel/actor"
import { askedBy } from "./asker"
import { clientAddress } from "./client-address"
import { clock } from "./clock"
import { db, PREPARED } from "./db"
import { readSessionToken, realTime, SESSION_COOKIE } from "./session-token"

export type SignedInUser = {
  readonly id: string
  readonly loginName: string
  readonly name: string
  readonly role: Role
  readonly personId: string | null
  /** Also when the office wants passwords changed after some days. */
  readonly mustChangePassword: boolean
  readonly hasSecondFactor: boolean
  /** The office wants one, and this user has none yet. */
  readonly mustAddSecondFactor: boolean
  readonly sessionId: string
  /** The newest entry of the audit log, read before all else that the request reads. */
  readonly revision: number
}

const ADMINISTERING: readonly Role[] = ["ADMINISTRATOR", ...OFFICERS]
/** A session in use says so at most this often. */
const SEEN_EVERY_MS = 60_000

/**
 * The user of this request's session, read from the database. Null when there is no session, when it has ended (idle, too old,
 * signed out, ended by somebody entitled), or when the account is disabled. The user may still have to change the password or to
 * set up a second factor.
 */
export const signedInUser = cache(async (): Promise<SignedInUser | null> => {
  const token = await readSessionToken((await cookies()).get(SESSION_COOKIE)?.value)
  if (!token) return null
  const [found] = await db().$queryRaw<(SignedInUser & { seenAt: Date })[]>`
    ${PREPARED} SELECT u.id, u."loginName", u."displayName" AS name, u.role::text AS role, u."personId", s.id AS "sessionId", s."seenAt",
      (SELECT coalesce(max(id), 0)::float8 FROM "AuditEntry") AS revision,
      NOT s."byProvider" AND (u."mustChangePassword" OR coalesce(nullif((asks.settings->>'passwordDays')::int, 0) * interval '1 day'
        < ${clock.now()}::timestamptz - u."passwordSetAt", false)) AS "mustChangePassword",
      u."secondFactor" IS NOT NULL AS "hasSecondFactor",
      NOT s."byProvider" AND u."secondFactor" IS NULL AND coalesce(asks.settings->>'secondFactorFor' = 'everybody'
        OR asks.settings->>'secondFactorFor' = 'administrators' AND u.role::text IN (${Prisma.join([...ADMINISTERING])}), false) AS "mustAddSecondFactor"
    FROM "Session" s JOIN "User" u ON u.id = s."userId" LEFT JOIN "OfficeSettings" asks ON asks.id = 'sign-in'
    WHERE s.id = ${token.sessionId} AND u.id = ${token.userId} AND u."disabledAt" IS NULL`
  if (!found) return null
  await askedBy(found.id)
  const { seenAt, ...user } = found
  const now = realTime()
  if (now.getTime() - seenAt.getTime() > SEEN_EVERY_MS) {
    const seen = { seenAt: now, address: await clientAddress() }
    await db().session.updateMany({ where: { id: user.sessionId, seenAt }, data: seen })
  }
  return user
})

const actorOf = (user: SignedInUser): UserActor => ({ kind: "user", id: user.id, name: user.name, role: user.role })

/** Where somebody must go before anything else; null when they may work. */
const firstStep = (user: SignedInUser): string | null =>
  user.mustChangePassword ? "/change-password" : user.mustAddSecondFactor ? "/second-factor" : null

/** The actor of this request. Null without a session, and until the password and second factor are as the office wants them. */
export async function currentActor(): Promise<UserActor | null> {
  const user = await signedInUser()
  return user && !firstStep(user) ? actorOf(user) : null
}

/** For office pages: returns the actor, or redirects to the sign-in page or to what must be done first. */
export async function requireActor(): Promise<UserActor> {
  const user = await signedInUser()
  if (!user) redirect("/sign-in")
  const first = firstStep(user)
  if (first) redirect(first)
  return actorOf(user)
}
