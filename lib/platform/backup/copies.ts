import { createHash, randomUUID } from "node:crypto"
import { createReadStream, createWriteStream } from "node:fs"
import { rename, rm, stat } from "node:fs/promises"
import { hostname } from "node:os"
import path from "node:path"
import { pipeline } from "node:stream/promises"
import type { Client } from "pg"
import { reasonOf } from "../log"
import { isOnOtherDisk } from "./other-disk"

/**
 * How a backup gets off the data directory's disk. `folder`: Huiwu copies it to the folder that an administrator chose. `automatic`: it
 * is written elsewhere in the first place. `command`: by `huiwu backup FILE`. `script`: the operator's own job has reported its copy.
 */
export type CopyWay = "folder" | "automatic" | "command" | "script" | "download"

type Copy = { readonly way: string; readonly place: string; readonly madeAt: Date | null; readonly error: string }

/** A copy counts until its backup is so many days old. */
export const COPY_DAYS = 7
/** The `error` of a folder that is not on another disk, as when its share is not mounted. */
export const SAME_DISK = "same_disk"

/** The copy of the newest backup, among those that still count. */
export const findFreshCopy = <C extends Copy>(copies: readonly C[], now: Date): C | undefined =>
  copies
    .filter(({ madeAt }) => madeAt !== null && now.getTime() - madeAt.getTime() < COPY_DAYS * 86_400_000)
    .sort((a, b) => Number(b.madeAt) - Number(a.madeAt))[0]

/** Records where a backup is. Does nothing in a database that has not been upgraded yet. */
export async function recordCopy(client: Client, way: CopyWay, place: string, madeAt: Date | null): Promise<void> {
  if ((await client.query(`SELECT WHERE to_regclass('"BackupCopy"') IS NULL`)).rowCount) return
  await client.query(
    `INSERT INTO "BackupCopy" (way, place, "madeAt") VALUES ($1, $2, $3)
     ON CONFLICT (way) DO UPDATE SET place = $2, "madeAt" = $3`,
    [way, place, madeAt],
  )
}

const sizeOf = (file: string): Promise<number | null> =>
  stat(file).then(
    ({ size }) => size,
    () => null,
  )

async function checksum(file: string): Promise<string> {
  const sum = createHash("sha256")
  for await (const piece of createReadStream(file)) sum.update(piece as Buffer)
  return sum.digest("hex")
}

/** The copy gets its name only when it is on disk and reads back the same. */
async function copyInto(folder: string, file: string): Promise<void> {
  const target = path.join(folder, path.basename(file))
  if ((await sizeOf(target)) === (await stat(file)).size) return
  const part = path.join(folder, `.huiwu-backup-${randomUUID()}`)
  try {
    await pipeline(createReadStream(file), createWriteStream(part, { mode: 0o600, flush: true }))
    if ((await checksum(part)) !== (await checksum(file))) throw new Error("the copy differs from the backup")
    await rename(part, target)
  } finally {
    await rm(part, { force: true })
  }
}

/** Why the file is not in the folder afterwards; "" when it is. */
async function tryToCopy(file: string, folder: string, data: string): Promise<string> {
  try {
    if (!(await isOnOtherDisk(folder, data))) return SAME_DISK
    await copyInto(folder, file)
    return ""
  } catch (error) {
    return reasonOf(error).slice(0, 500)
  }
}

/**
 * Looks where the newest automatic backup is, copies it to the chosen folder unless it is there, and records both. Only the machine
 * that made it can. Returns the chosen folder if it has the backup.
 */
export async function copyNewestBackup(client: Client, data: string): Promise<string | null> {
  const runs = await client.query<{ file: string; host: string; madeAt: Date }>(
    `SELECT file, host, "startedAt" AS "madeAt" FROM "BackupRun" WHERE error IS NULL ORDER BY "finishedAt" DESC LIMIT 1`,
  )
  const [newest] = runs.rows
  if (!newest || newest.host !== hostname()) return null
  const { file, madeAt } = newest
  const home = path.dirname(file)
  const isElsewhere = (await sizeOf(file)) !== null && (await isOnOtherDisk(home, data))
  await recordCopy(client, "automatic", home, isElsewhere ? madeAt : null)
  const chosen = await client.query<{ place: string }>(`SELECT place FROM "BackupCopy" WHERE way = 'folder'`)
  const folder = chosen.rows[0]?.place
  if (!folder) return null
  const error = await tryToCopy(file, folder, data)
  await client.query(`UPDATE "BackupCopy" SET "madeAt" = $1, error = $2 WHERE way = 'folder' AND place = $3`, [
    error === "" ? madeAt : null,
    error,
    folder,
  ])
  return error === "" ? folder : null
}
