import { writeAudit } from "@/lib/core/audit/store"
import type { User } from "@/lib/generated/prisma/client"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { clock } from "@/lib/platform/clock"
import { db, inTransaction, type Tx } from "@/lib/platform/db"
import { linkTokenHash } from "../rules/link-token"
import type { SetPassword } from "../schema"
import { linkMay } from "../schema/link-rights"
import { oneAtATime } from "./account-rows"
import { forgetAttempts } from "./attempts"
import { type NewPasswordRefusal, prepareNewPassword } from "./new-password"
import { endPasswordLinks, openAt } from "./password-link-rows"

async function findHolder(tx: Tx, token: string): Promise<User | null> {
  if (!linkMay("password", "password", "write")) return null
  const where = { tokenHash: linkTokenHash(token), ...openAt(clock.now()) }
  return (await tx.passwordLink.findFirst({ where, select: { user: true } }))?.user ?? null
}

/** Whose link this is; null when it does not work. It changes nothing, because mail scanners open links. */
export async function passwordLinkHolder(token: string): Promise<Pick<User, "loginName" | "displayName"> | null> {
  const user = await findHolder(db(), token)
  return user && { loginName: user.loginName, displayName: user.displayName }
}

export type SetPasswordRefusal = { readonly code: "password_link_ended" } | NewPasswordRefusal

/** Sets the password of a link's account, and ends its links and sessions. It opens no session, so a second factor is still asked for. */
export async function setPasswordByLink({ token, password }: SetPassword): Promise<Outcome<null, SetPasswordRefusal>> {
  const holder = await findHolder(db(), token)
  if (!holder) return refuse({ code: "password_link_ended" })
  const prepared = await prepareNewPassword(holder, password)
  if (!prepared.ok) return prepared
  return inTransaction(async (tx): Promise<Outcome<null, SetPasswordRefusal>> => {
    await oneAtATime(tx)
    const user = await findHolder(tx, token)
    if (!user) return refuse({ code: "password_link_ended" })
    const { id, loginName, displayName, role } = user
    await tx.user.update({ where: { id }, data: { ...prepared.value, sessions: { deleteMany: {} } } })
    await endPasswordLinks(tx, { userId: id }, clock.now())
    // Wrong codes are in the same count, and the mailbox must not buy more guesses at them.
    if (!user.secondFactor) await forgetAttempts(tx, loginName)
    const subject = { kind: "account", id, title: loginName }
    await writeAudit(tx, { kind: "user", id, name: displayName, role }, { action: "account.set_password", subject })
    return accept(null)
  })
}
