import { existsSync, mkdirSync, readdirSync, writeFileSync } from "node:fs"
import path from "node:path"
import { verifyBackup } from "@/lib/platform/backup/file"
import { type BackupFile, isSealed } from "@/lib/platform/backup/seal"
import { bilingual } from "@/lib/platform/operator-language"
import { connect } from "@/lib/platform/postgres/connection"
import { LauncherError } from "@/lib/platform/postgres/launcher-error"
import { backupFolder } from "./backup-keep"
import { backupKey } from "./backup-key"
import type { Options } from "./options"

/** The last schema of the release that could not seal its back-ups. */
const LAST_WITHOUT_SEALS = "0003_rooms_beyond_session"
const MARK = "makes-sealed-backups"

/** Notes in the data directory that it has made a sealed back-up, wherever that is kept. */
export function noteSealedBackup(data: string): void {
  mkdirSync(data, { recursive: true, mode: 0o711 })
  writeFileSync(path.join(data, MARK), "")
}

async function hasAutomaticBackups(databaseUrl: string): Promise<boolean> {
  const client = await connect(databaseUrl)
  try {
    const { rowCount } = await client.query(`SELECT WHERE to_regclass('"BackupRun"') IS NOT NULL`)
    return rowCount === 1 && (await client.query(`SELECT FROM "BackupRun" WHERE error IS NULL LIMIT 1`)).rowCount === 1
  } finally {
    await client.end()
  }
}

async function hasMadeSealedBackups(data: string, databaseUrl: string | null): Promise<boolean> {
  if (existsSync(path.join(data, MARK))) return true
  const folder = backupFolder(data)
  const names = folder && existsSync(folder) ? readdirSync(folder).filter((name) => name.endsWith(".huiwu")) : []
  for (const name of names) if (await isSealed(path.join(folder ?? "", name))) return true
  return databaseUrl !== null && hasAutomaticBackups(databaseUrl)
}

/**
 * The file with what opens it. A file that is not sealed needs --plain, because it could have been put in the place of a sealed
 * one. Those of the release that could not seal are taken with a warning, as long as this installation has made no sealed ones.
 */
export async function backupToOpen(asked: Options, name: string, databaseUrl: string | null): Promise<BackupFile> {
  const file = path.resolve(name)
  const key = backupKey(asked)
  if (key === null || asked.key !== undefined || !existsSync(file) || (await isSealed(file))) return { file, key }
  const { schema } = await verifyBackup({ file, key: null })
  if (schema > LAST_WITHOUT_SEALS) return { file, key }
  if (await hasMadeSealedBackups(asked.data, databaseUrl)) {
    throw new LauncherError(
      "该备份未加密，而本系统已生成过加密的备份，文件可能被调换。确认来源可靠后，加 --plain 重试。未写入任何内容。",
      "This backup is not encrypted, but this installation has made encrypted ones, so it may have been put in their place. When you trust its source, add --plain. Nothing was written.",
    )
  }
  console.error(
    bilingual(
      "注意：该备份由不能加密的旧版本生成，无法核实是否被改动。",
      "Warning: this backup is from a version that could not encrypt, so nobody can tell whether it was changed.",
    ),
  )
  return { file, key: null }
}
