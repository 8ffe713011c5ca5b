import { writeAudit } from "@/lib/core/audit/store"
import type { Actor, Role } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { clock } from "@/lib/platform/clock"
import type { Tx } from "@/lib/platform/db"
import { hashPassword } from "@/lib/platform/password-hash"
import { isAdministrationDivided } from "../queries/officers"
import { leavesNoAdministrator } from "../rules/last-administrator"
import type { CreateAccount, UpdateAccount } from "../schema"
import { type AccountRefusal, changeAccount, manageAccounts } from "./account-rows"
import { forgetAttempts } from "./attempts"
import { firstPassword } from "./first-password"

export type CreateAccountRefusal =
  | AccountRefusal
  | { readonly code: "login_name_taken"; readonly loginName: string }
  | { readonly code: "no_such_person" }
  | { readonly code: "administration_divided" }

export type FirstPassword = { readonly userId: string; readonly loginName: string; readonly password: string }

/** True for administrators where their work is divided among three: no account may do all of it then. */
const isTooMuch = async (tx: Tx, role: Role): Promise<boolean> =>
  role === "ADMINISTRATOR" && (await isAdministrationDivided(tx))

const personExists = async (tx: Tx, personId: string | null): Promise<boolean> =>
  personId === null || (await tx.person.count({ where: { id: personId } })) === 1

/** Creates an account. Returns its first password, which is stored nowhere and must be changed at the first sign-in. */
export async function createAccount(
  actor: Actor,
  input: CreateAccount,
): Promise<Outcome<FirstPassword, CreateAccountRefusal>> {
  const password = firstPassword()
  const passwordHash = await hashPassword(password)
  return manageAccounts(actor, async (tx): Promise<Outcome<FirstPassword, CreateAccountRefusal>> => {
    const { loginName } = input
    if (await tx.user.findUnique({ where: { loginName } })) return refuse({ code: "login_name_taken", loginName })
    if (!(await personExists(tx, input.personId))) return refuse({ code: "no_such_person" })
    if (await isTooMuch(tx, input.role)) return refuse({ code: "administration_divided" })
    const user = await tx.user.create({ data: { ...input, passwordHash } })
    const subject = { kind: "account", id: user.id, title: loginName }
    await writeAudit(tx, actor, { action: "account.create", subject, after: input })
    return accept({ userId: user.id, loginName, password })
  })
}

export type UpdateAccountRefusal =
  | AccountRefusal
  | { readonly code: "last_administrator" }
  | { readonly code: "no_such_person" }
  | { readonly code: "administration_divided" }

const lastAdministrator = async (tx: Tx, changed: { id: string; role: UpdateAccount["role"]; disabled: boolean }) => {
  const all = await tx.user.findMany({ select: { id: true, role: true, disabledAt: true } })
  const accounts = all.map(({ id, role, disabledAt }) => ({ id, role, disabled: disabledAt !== null }))
  return leavesNoAdministrator(accounts, changed)
}

/** Changes the name, the role and the linked person. A new role ends all sessions. */
export function updateAccount(
  actor: Actor,
  input: UpdateAccount,
): Promise<Outcome<{ userId: string }, UpdateAccountRefusal>> {
  const { userId, ...after } = input
  return changeAccount<UpdateAccountRefusal>(actor, userId, async (tx, user) => {
    const disabled = user.disabledAt !== null
    if (user.role === "ADMINISTRATOR" && (await lastAdministrator(tx, { id: userId, role: input.role, disabled })))
      return refuse({ code: "last_administrator" })
    if (!(await personExists(tx, input.personId))) return refuse({ code: "no_such_person" })
    if (await isTooMuch(tx, input.role)) return refuse({ code: "administration_divided" })
    const before = { displayName: user.displayName, role: user.role, personId: user.personId }
    const data = input.role === user.role ? after : { ...after, sessions: { deleteMany: {} } }
    return accept({ action: "account.update", data, before, after })
  })
}

/** Sets a new first password and returns it. Ends all sessions and removes a lock. */
export async function resetPassword(actor: Actor, userId: string): Promise<Outcome<FirstPassword, AccountRefusal>> {
  const password = firstPassword()
  const passwordHash = await hashPassword(password)
  let loginName = ""
  const done = await changeAccount<AccountRefusal>(actor, userId, async (tx, user) => {
    loginName = user.loginName
    await forgetAttempts(tx, loginName)
    const data = { passwordHash, passwordSetAt: clock.now(), mustChangePassword: true, sessions: { deleteMany: {} } }
    return accept({ action: "account.reset_password", data })
  })
  return done.ok ? accept({ userId, loginName, password }) : done
}
