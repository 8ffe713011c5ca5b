import type { Actor } from "@/lib/kernel/actor"
import { findFreshCopy } from "@/lib/platform/backup/copies"
import { db } from "@/lib/platform/db"
import { mayEditOffice } from "../policy"

export type BackupCopyState = {
  /** The folder that automatic backups are copied to, and why that last failed; "" for none. */
  readonly folder: string
  readonly error: string
  /** When the newest backup was made that exists elsewhere and still counts. */
  readonly madeAt: Date | null
  /** This installation makes backups, and administrators have to see to a copy. */
  readonly isMissing: boolean
}

/** Whether a recent backup exists away from the server's disk. Null unless the actor administers the office. */
export async function backupCopyFor(actor: Actor, now: Date): Promise<BackupCopyState | null> {
  if (!mayEditOffice(actor)) return null
  const copies = await db().backupCopy.findMany()
  const { place: folder = "", error = "" } = copies.find(({ way }) => way === "folder") ?? {}
  const madeAt = findFreshCopy(copies, now)?.madeAt ?? null
  // The launcher names the key of a real installation. Samples and developers' databases are not backed up.
  const makesBackups = Boolean(process.env.HUIWU_KEY_FINGERPRINT) && process.env.HUIWU_BACKUPS !== "off"
  return { folder, error, madeAt, isMissing: makesBackups && (madeAt === null || error !== "") }
}
