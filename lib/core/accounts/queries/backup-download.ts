import type { UserActor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { db } from "@/lib/platform/db"
import { isPasswordHash } from "@/lib/platform/password-hash"
import { mayDownloadBackup } from "../policy"
import { isAdministrationDivided } from "./officers"

export type BackupAccessRefusal = { readonly code: "not_allowed" } | { readonly code: "no_own_password" }

/**
 * Whether this user can download a backup, and the login name whose password confirms it. Somebody who signs in through an identity
 * provider may have no password, or only the first one, which whoever made the account knows too.
 */
export async function checkBackupAccess(
  actor: UserActor,
): Promise<Outcome<{ loginName: string }, BackupAccessRefusal>> {
  if (!mayDownloadBackup(actor) || (await isAdministrationDivided())) return refuse({ code: "not_allowed" })
  const { loginName, passwordHash, mustChangePassword } = await db().user.findUniqueOrThrow({ where: { id: actor.id } })
  return isPasswordHash(passwordHash) && !mustChangePassword
    ? accept({ loginName })
    : refuse({ code: "no_own_password" })
}
