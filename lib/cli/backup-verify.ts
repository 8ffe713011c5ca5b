import { randomBytes } from "node:crypto"
import { chmod, mkdtemp, rm } from "node:fs/promises"
import { tmpdir } from "node:os"
import path from "node:path"
import type { Header } from "@/lib/platform/backup/file"
import type { BackupFile } from "@/lib/platform/backup/seal"
import { startEmbedded } from "@/lib/platform/postgres/embedded"
import { loadBackup } from "./backup-load"
import { openSiblingDatabase } from "./sibling-database"

/**
 * Restores a backup into a database that is made for it and thrown away, and compares everything with the backup.
 * Throws when it cannot be restored.
 */
export async function tryRestore(from: BackupFile): Promise<Header> {
  const data = await mkdtemp(path.join(tmpdir(), "huiwu-verify-"))
  // The server's own user has to pass through when root verifies.
  await chmod(data, 0o711)
  try {
    const { url, drop } = await startEmbedded(data, { settings: { fsync: "off", full_page_writes: "off" } }).then(
      (server) => ({ url: server.url, drop: server.stop }),
      (error: unknown) => openSiblingDatabase(error, `huiwu_verify_${randomBytes(8).toString("hex")}`),
    )
    return await loadBackup(url, from, { compare: true }).finally(drop)
  } finally {
    await rm(data, { recursive: true, force: true })
  }
}
