import { existsSync } from "node:fs"
import path from "node:path"
import { copyNewestBackup } from "@/lib/platform/backup/copies"
import { addErasures, type Erasure } from "@/lib/platform/backup/erasures"
import { clock } from "@/lib/platform/clock"
import { withClient } from "@/lib/platform/postgres/connection"
import { LauncherError } from "@/lib/platform/postgres/launcher-error"
import { repeat } from "@/lib/platform/repeat"
import { backupFolder, type Keep, STANDARD_KEEP } from "./backup-keep"
import { backupKey } from "./backup-key"
import { type Automatic, backUpBeforeUpgrade, backUpIfDue, tidy } from "./backup-nightly"
import type { Options } from "./options"

/** How often it is looked whether a back-up is due (milliseconds). */
const EVERY = 600_000

/** "7,4,12": days, weeks and months. */
function keepOf(text: string | undefined): Keep {
  if (!text) return STANDARD_KEEP
  const [, days, weeks, months] = /^(\d{1,3}),(\d{1,3}),(\d{1,3})$/.exec(text) ?? []
  if (days && Number(days) > 0) return { days: Number(days), weeks: Number(weeks), months: Number(months) }
  throw new LauncherError(
    "HUIWU_BACKUP_KEEP 应为“天数,周数,月数”，如 7,4,12。",
    "HUIWU_BACKUP_KEEP must be days,weeks,months, such as 7,4,12.",
  )
}

/** Makes the backup that is due, copies it to the chosen folder, and keeps the record of erasures beside both. */
export async function backUpAndCopy(input: Automatic, data: string): Promise<void> {
  await backUpIfDue(input)
  await withClient(input.databaseUrl, async (client) => {
    const copies = await copyNewestBackup(client, data)
    const { rows: erasures } = await client.query<Erasure>(`SELECT id, "byRule" FROM "Erasure"`)
    for (const folder of [data, input.folder, copies])
      if (folder && existsSync(folder)) await addErasures(folder, erasures)
    if (!copies) return
    // The folder may hold the last backups of an installation that was lost.
    const { rows } = await client.query<{ file: string }>(`SELECT file FROM "BackupRun"`)
    await tidy(copies, input.keep, new Set(rows.map(({ file }) => path.basename(file))))
  })
}

export type Automation = { readonly beforeUpgrade: () => Promise<void>; readonly start: () => void }

/** Back-ups without being asked, as the environment sets them; null with HUIWU_BACKUPS=off. */
export function automaticBackups(asked: Options, databaseUrl: string): Automation | null {
  const folder = backupFolder(asked.data)
  if (folder === null) return null
  const keep = keepOf(process.env.HUIWU_BACKUP_KEEP)
  const input: Automatic = { databaseUrl, folder, key: backupKey(asked), keep, now: clock.now }
  return {
    beforeUpgrade: () => backUpBeforeUpgrade(input),
    start: () => repeat("backup", EVERY, () => backUpAndCopy(input, asked.data)),
  }
}
