import { writeAudit } from "@/lib/core/audit/store"
import type { UserActor } from "@/lib/kernel/actor"
import { SHORTEST_PASSPHRASE } from "@/lib/kernel/backup-passphrase"
import { officeZone } from "@/lib/kernel/office-profile"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { dayOf, timeOf } from "@/lib/kernel/zoned"
import { Undone } from "@/lib/platform/aside/undone"
import { type BackupStream, streamNewBackup } from "@/lib/platform/backup/stream"
import { transaction } from "@/lib/platform/db"
import { log, reasonOf } from "@/lib/platform/log"
import type { Visitor } from "@/lib/platform/visitor"
import { type BackupAccessRefusal, checkBackupAccess } from "../queries/backup-download"
import { decidePassword } from "../rules/passwords"
import type { BackupDownloadInput } from "../schema/backup-download"
import { confirmPassword } from "./sign-in"

export type BackupDownloadRefusal =
  | BackupAccessRefusal
  | Undone["refusal"]
  | { readonly code: "passphrase_weak"; readonly minimum: number }
  | { readonly code: "passphrases_differ" | "passphrase_is_password" | "current_password_wrong" | "backup_failed" }

/** The name differs from those of automatic backups, so a download that is put in their folder is never tidied away. */
const fileNameAt = (now: Date): string =>
  `huiwu-download-${dayOf(now, officeZone())}-${timeOf(now, officeZone()).replace(":", "")}.huiwu`

async function makeBackup(passphrase: string, now: Date): Promise<Outcome<BackupStream, BackupDownloadRefusal>> {
  try {
    return accept(await streamNewBackup(passphrase, now))
  } catch (error) {
    if (error instanceof Undone) return refuse(error.refusal)
    log.error("backup_download_failed", { reason: reasonOf(error) })
    return refuse({ code: "backup_failed" })
  }
}

/**
 * A new backup for an administrator, sealed with the passphrase and recorded in the audit log. Wrong passwords count like those at
 * sign-in. The caller must read or cancel the content.
 */
export async function downloadBackup(
  actor: UserActor,
  { password, passphrase, repeated }: BackupDownloadInput,
  from: Visitor,
  now: Date,
): Promise<Outcome<BackupStream & { fileName: string }, BackupDownloadRefusal>> {
  const access = await checkBackupAccess(actor)
  if (!access.ok) return access
  const { loginName } = access.value
  if (passphrase !== repeated) return refuse({ code: "passphrases_differ" })
  // The rule counts after Unicode normalisation, which can lengthen a text. The command line counts what is in the file.
  const isStrong = decidePassword(passphrase, { loginName, displayName: actor.name }, SHORTEST_PASSPHRASE).ok
  if (!isStrong || passphrase.length < SHORTEST_PASSPHRASE)
    return refuse({ code: "passphrase_weak", minimum: SHORTEST_PASSPHRASE })
  if (passphrase === password.trim()) return refuse({ code: "passphrase_is_password" })
  if (!(await confirmPassword(loginName, password, from))) return refuse({ code: "current_password_wrong" })
  const made = await makeBackup(passphrase, now)
  if (!made.ok) return made
  const fileName = fileNameAt(now)
  try {
    const subject = { kind: "office", id: "backup", title: fileName }
    await transaction(async (tx) => {
      await writeAudit(tx, actor, { action: "office.backup_download", subject, after: { count: made.value.rows } })
      const where = { way: "download" }
      await tx.backupCopy.upsert({ where, create: { ...where, place: "", madeAt: now }, update: { madeAt: now } })
    })
  } catch (error) {
    await made.value.content.cancel()
    throw error
  }
  return accept({ ...made.value, fileName })
}
