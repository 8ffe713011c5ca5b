import { createHmac } from "node:crypto"
import { readFileSync } from "node:fs"
import path from "node:path"
import { SHORTEST_PASSPHRASE } from "@/lib/kernel/backup-passphrase"
import type { BackupFile, Key } from "@/lib/platform/backup/seal"
import { bilingual } from "@/lib/platform/operator-language"
import { LauncherError } from "@/lib/platform/postgres/launcher-error"
import type { Options } from "./options"
import { sessionSecret } from "./secret"

/**
 * What seals and opens back-ups: the passphrase in the file named by --key or HUIWU_BACKUP_KEY, otherwise the
 * installation's secret. Null with --plain.
 */
export function backupKey(asked: Pick<Options, "data" | "key" | "plain">): Key {
  if (asked.plain) return null
  const file = asked.key ?? process.env.HUIWU_BACKUP_KEY
  if (!file) return sessionSecret(asked.data)
  let text: string
  try {
    text = readFileSync(file, "utf8").trim()
  } catch (error) {
    const { message } = error as Error
    throw new LauncherError(`无法读取密钥文件：${message}`, `The key file cannot be read: ${message}`)
  }
  if (text.length >= SHORTEST_PASSPHRASE) return text
  throw new LauncherError(
    `${file} 中的口令少于 ${SHORTEST_PASSPHRASE} 个字符。`,
    `The passphrase in ${file} has less than ${SHORTEST_PASSPHRASE} characters.`,
  )
}

/** Where the key stands, for the operator. */
export const keyPlace = (asked: Pick<Options, "data" | "key">): string =>
  asked.key ??
  (process.env.HUIWU_BACKUP_KEY || (process.env.NEXTAUTH_SECRET ? "NEXTAUTH_SECRET" : path.join(asked.data, "secret")))

/** Tells keys apart. It is made with the installation's secret, so the database alone lets nobody guess a passphrase. */
export function keyFingerprint(asked: Pick<Options, "data" | "key" | "plain">): string | null {
  const key = backupKey(asked)
  return key && createHmac("sha256", sessionSecret(asked.data)).update(key).digest("hex").slice(0, 32)
}

/** Which key opens the back-up, for the operator. */
export const keyAdvice = (asked: Pick<Options, "data" | "key" | "plain">): string => {
  if (asked.plain) return bilingual("备份未加密，请妥善保管。", "The backup is not encrypted: keep it safe.", " ")
  const file = keyPlace(asked)
  return bilingual(
    `备份已加密，恢复时须有 ${file}，请另存一份，与备份分开保管。`,
    `It is encrypted and opens only with ${file}: keep a copy of that apart from the backups.`,
  )
}

/** The file that a command names, with what opens it. */
export const backupToOpen = (asked: Options, name: string): BackupFile => ({
  file: path.resolve(name),
  key: backupKey(asked),
})
