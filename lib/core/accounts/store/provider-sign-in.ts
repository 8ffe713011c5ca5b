import { randomBytes } from "node:crypto"
import { writeAudit } from "@/lib/core/audit/store"
import type { OpenedSession } from "@/lib/platform/auth-handler"
import { transaction } from "@/lib/platform/db"
import { equalsIgnoringCase } from "@/lib/platform/like"
import type { Visitor } from "@/lib/platform/visitor"
import { rememberDevice } from "../rules/known-device"
import { normaliseLoginName } from "../schema"
import { deviceKey } from "./attempts"
import { openSession } from "./sessions"

/**
 * Opens a session for somebody the office's identity provider vouches for: the account with this login name or e-mail address. Null
 * when there is none; none is ever made. Password and second factor are the provider's matter.
 */
export async function signInByProvider(name: string, from: Visitor): Promise<OpenedSession | null> {
  const loginName = normaliseLoginName(name.slice(0, 200))
  if (loginName === "") return null
  return await transaction(async (tx) => {
    const email = equalsIgnoringCase(loginName)
    const found = await tx.user.findMany({ where: { disabledAt: null, OR: [{ loginName }, { email }] }, take: 3 })
    // Two accounts may share an address; then only the login name tells them apart.
    const user = found.find((account) => account.loginName === loginName) ?? (found.length === 1 ? found[0] : undefined)
    if (!user) return null
    await tx.$executeRaw`SELECT 1 FROM "User" WHERE id = ${user.id} FOR UPDATE`
    const actor = { kind: "user", id: user.id, name: user.displayName, role: user.role } as const
    const subject = { kind: "account", id: user.id, title: user.loginName }
    await writeAudit(tx, actor, { action: "account.sign_in", subject, after: { byProvider: true } })
    const device = rememberDevice(from.device, user.loginName, deviceKey(), randomBytes(12).toString("base64url"))
    return { id: user.id, sessionId: await openSession(tx, user.id, from, true), device }
  })
}
