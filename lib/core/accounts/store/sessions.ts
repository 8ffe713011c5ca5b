import { writeAudit } from "@/lib/core/audit/store"
import type { UserActor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { dayAfter } from "@/lib/kernel/when/days"
import { dayOf } from "@/lib/kernel/zoned"
import { clock } from "@/lib/platform/clock"
import { inTransaction, type Tx, transaction } from "@/lib/platform/db"
import { ABSOLUTE_SECONDS, idleSeconds, realTime } from "@/lib/platform/session-token"
import type { Visitor } from "@/lib/platform/visitor"
import { signInRulesOf } from "../queries/sign-in-rules"
import { deviceOf } from "../rules/device"

/** Sessions whose cookies have run out: nobody can use them any more. */
const runOut = (now: Date) => ({
  OR: [
    { seenAt: { lt: new Date(now.getTime() - (idleSeconds() + 120) * 1000) } },
    { startedAt: { lt: new Date(now.getTime() - ABSOLUTE_SECONDS * 1000) } },
  ],
})

/**
 * A user's own door device ends with its session. Work at a door does not renew the cookie, so such a session stays, where its
 * user can see and end it, until the event is over.
 */
function withoutDoor() {
  const endsOn = { gte: dayAfter(dayOf(clock.now(), "UTC"), -2) }
  return { doorDevices: { none: { endedAt: null, event: { endsOn } } } }
}

/** Opens a session and returns its id. The caller has locked the user's row, so that two at once keep to the limit. */
export async function openSession(tx: Tx, userId: string, from: Visitor, byProvider = false): Promise<string> {
  const now = realTime()
  await tx.session.deleteMany({ where: { ...runOut(now), ...withoutDoor() } })
  const { sessions } = await signInRulesOf(tx)
  const surplus = await tx.session.findMany({
    where: { userId },
    orderBy: [{ seenAt: "desc" }, { id: "desc" }],
    skip: sessions - 1,
    select: { id: true },
  })
  if (surplus.length > 0) await tx.session.deleteMany({ where: { id: { in: surplus.map(({ id }) => id) } } })
  const data = { userId, startedAt: now, seenAt: now, address: from.address, device: deviceOf(from.agent), byProvider }
  return (await tx.session.create({ data })).id
}

/** Ends the session a browser signs out of. Copies of its cookie are worth nothing from now on. */
export async function signOut(sessionId: string): Promise<void> {
  await transaction(async (tx) => {
    const session = await tx.session.findUnique({ where: { id: sessionId }, include: { user: true } })
    if (!session || (await tx.session.deleteMany({ where: { id: sessionId } })).count === 0) return
    const { id, displayName, role, loginName } = session.user
    // This browser may be a door device of an earlier session, whose cookie has run out.
    await tx.session.deleteMany({ where: { userId: id, ...runOut(realTime()) } })
    const actor = { kind: "user", id, name: displayName, role } as const
    await writeAudit(tx, actor, { action: "account.sign_out", subject: { kind: "account", id, title: loginName } })
  })
}

export type EndSessionRefusal = { readonly code: "no_such_session" }

/** Ends one of the user's own sessions. */
export const endOwnSession = (actor: UserActor, sessionId: string): Promise<Outcome<null, EndSessionRefusal>> =>
  inTransaction(async (tx): Promise<Outcome<null, EndSessionRefusal>> => {
    const ended = await tx.session.deleteMany({ where: { id: sessionId, userId: actor.id } })
    if (ended.count === 0) return refuse({ code: "no_such_session" })
    await recordEnd(tx, actor, ended.count)
    return accept(null)
  })

/** Ends all of the user's own sessions but this one. */
export const endOtherSessions = (actor: UserActor, sessionId: string): Promise<Outcome<null>> =>
  inTransaction(async (tx) => {
    const ended = await tx.session.deleteMany({ where: { id: { not: sessionId }, userId: actor.id } })
    if (ended.count > 0) await recordEnd(tx, actor, ended.count)
    return accept(null)
  })

const recordEnd = (tx: Tx, actor: UserActor, sessions: number) =>
  writeAudit(tx, actor, {
    action: "account.end_own_sessions",
    subject: { kind: "account", id: actor.id, title: actor.name },
    after: { sessions },
  })
