import { writeAudit } from "@/lib/core/audit/store"
import type { UserActor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { clock } from "@/lib/platform/clock"
import { db, inTransaction } from "@/lib/platform/db"
import { hashPassword, passwordMatches } from "@/lib/platform/password-hash"
import type { Visitor } from "@/lib/platform/visitor"
import { signInRulesOf } from "../queries/sign-in-rules"
import { decidePassword, type PasswordRefusal } from "../rules/passwords"
import type { ChangePassword } from "../schema"
import { confirmPassword } from "./sign-in"

export type OwnPasswordRefusal =
  | { readonly code: "current_password_wrong" }
  | { readonly code: "password_unchanged" }
  | { readonly code: "password_used_before" }
  | PasswordRefusal

/**
 * Changes the user's own password, including a first password. Requires the current one; wrong ones count like those at
 * the door. Ends all other sessions.
 */
export async function changeOwnPassword(
  actor: UserActor,
  session: { readonly loginName: string; readonly sessionId: string },
  input: ChangePassword,
  from: Visitor,
): Promise<Outcome<{ loginName: string }, OwnPasswordRefusal>> {
  const { loginName, sessionId } = session
  const rules = await signInRulesOf()
  const decision = decidePassword(input.next, { loginName, displayName: actor.name }, rules.passwordLength)
  if (!decision.ok) return decision
  if (input.next === input.current) return refuse({ code: "password_unchanged" })
  if (!(await confirmPassword(loginName, input.current, from))) return refuse({ code: "current_password_wrong" })
  const { passwordHash: current, earlierPasswords } = await db().user.findUniqueOrThrow({ where: { id: actor.id } })
  const remembered = [current, ...earlierPasswords].slice(0, rules.passwordsRemembered)
  for (const earlier of remembered)
    if (await passwordMatches(input.next, earlier)) return refuse({ code: "password_used_before" })
  const passwordHash = await hashPassword(input.next)
  const changed = { passwordHash, passwordSetAt: clock.now(), mustChangePassword: false, earlierPasswords: remembered }
  return inTransaction(async (tx) => {
    await tx.user.update({
      where: { id: actor.id },
      data: { ...changed, sessions: { deleteMany: { id: { not: sessionId } } } },
    })
    const subject = { kind: "account", id: actor.id, title: loginName }
    await writeAudit(tx, actor, { action: "account.change_password", subject })
    return accept({ loginName })
  })
}
