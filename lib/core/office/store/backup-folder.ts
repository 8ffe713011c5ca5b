import { mkdtemp, rmdir } from "node:fs/promises"
import path from "node:path"
import { writeAudit } from "@/lib/core/audit/store"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { copyNewestBackup } from "@/lib/platform/backup/copies"
import { isOnOtherDisk } from "@/lib/platform/backup/other-disk"
import { databaseUrl, transaction } from "@/lib/platform/db"
import { withClient } from "@/lib/platform/postgres/connection"
import { mayEditOffice } from "../policy"
import type { BackupFolder } from "../schema/backup-folder"

type Fault = "backup_folder_unusable" | "backup_folder_same_disk"

async function findFault(folder: string, data: string): Promise<Fault | null> {
  if (!path.isAbsolute(folder)) return "backup_folder_unusable"
  try {
    if (!(await isOnOtherDisk(folder, data))) return "backup_folder_same_disk"
    await rmdir(await mkdtemp(path.join(folder, ".huiwu-backup-")))
    return null
  } catch {
    return "backup_folder_unusable"
  }
}

/**
 * Sets the folder on another disk that automatic backups are copied to, and copies the newest at once.
 * Refusals: not_allowed, backup_folder_unusable, backup_folder_same_disk.
 */
export async function chooseBackupFolder(actor: Actor, { folder }: BackupFolder): Promise<Outcome<null>> {
  if (!mayEditOffice(actor)) return refuse({ code: "not_allowed" })
  const data = process.env.HUIWU_DATA ?? "."
  const fault = folder === "" ? null : await findFault(folder, data)
  if (fault) return refuse({ code: fault, input: "folder" })
  await transaction(async (tx) => {
    const where = { way: "folder" }
    const row = { place: folder, madeAt: null, error: "" }
    const before = await tx.backupCopy.findUnique({ where })
    await tx.backupCopy.upsert({ where, create: { ...where, ...row }, update: row })
    await writeAudit(tx, actor, {
      action: "office.backup_folder",
      subject: { kind: "office", id: "backup", title: "" },
      before: { address: before?.place ?? "" },
      after: { address: folder },
    })
  })
  if (folder !== "") await withClient(databaseUrl(), (client) => copyNewestBackup(client, data))
  return accept(null)
}
