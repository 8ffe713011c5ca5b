import type { User } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { clock } from "@/lib/platform/clock"
import type { Tx } from "@/lib/platform/db"
import { leavesNoAdministrator } from "../rules/last-administrator"
import { type AccountRefusal, changeAccount } from "./account-rows"
import { forgetAttempts } from "./attempts"
import { noteOwnLinks } from "./known-links"
import { endOwnFeeds } from "./own-feed"

export type DisableRefusal =
  | AccountRefusal
  | { readonly code: "last_administrator" }
  | { readonly code: "not_yourself" }

/**
 * Disables or enables an account. Disabling ends its sessions and its feeds of its own calendar immediately. Accounts are never
 * deleted, because the audit log refers to them. `alongside` runs in the same transaction.
 */
export function setDisabled(
  actor: Actor,
  userId: string,
  disabled: boolean,
  alongside?: (tx: Tx, user: User) => Promise<void>,
): Promise<Outcome<{ userId: string }, DisableRefusal>> {
  return changeAccount<DisableRefusal>(actor, userId, async (tx, user) => {
    if (disabled && actor.kind === "user" && actor.id === userId) return refuse({ code: "not_yourself" })
    if (disabled) {
      const all = await tx.user.findMany({ select: { id: true, role: true, disabledAt: true } })
      const accounts = all.map(({ id, role, disabledAt }) => ({ id, role, disabled: disabledAt !== null }))
      if (user.role === "ADMINISTRATOR" && leavesNoAdministrator(accounts, { id: userId, role: user.role, disabled }))
        return refuse({ code: "last_administrator" })
      await endOwnFeeds(tx, user)
      if (user.personId && !user.disabledAt) await noteOwnLinks(tx, userId, user.personId)
    }
    await alongside?.(tx, user)
    return accept({
      action: disabled ? "account.disable" : "account.enable",
      data: { disabledAt: disabled ? clock.now() : null, sessions: { deleteMany: {} } },
      before: { disabled: user.disabledAt !== null },
      after: { disabled },
    })
  })
}

/** Lets somebody try again who typed too many wrong passwords. */
export const unlockAccount = (actor: Actor, userId: string): Promise<Outcome<{ userId: string }, AccountRefusal>> =>
  changeAccount<AccountRefusal>(actor, userId, async (tx, user) => {
    await forgetAttempts(tx, user.loginName)
    return accept({ action: "account.unlock", data: {} })
  })

/** Ends all sessions of the account on all devices. */
export const endSessions = (actor: Actor, userId: string): Promise<Outcome<{ userId: string }, AccountRefusal>> =>
  changeAccount<AccountRefusal>(actor, userId, async () =>
    accept({ action: "account.end_sessions", data: { sessions: { deleteMany: {} } } }),
  )
