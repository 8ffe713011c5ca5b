import { existsSync } from "node:fs"
import path from "node:path"
import { COPY_DAYS, recordCopy } from "@/lib/platform/backup/copies"
import { addErasures, readErasures } from "@/lib/platform/backup/erasures"
import { isOnOtherDisk } from "@/lib/platform/backup/other-disk"
import { bilingual } from "@/lib/platform/operator-language"
import { withClient } from "@/lib/platform/postgres/connection"
import { LauncherError } from "@/lib/platform/postgres/launcher-error"
import { refuseNeverStarted, visitDatabase } from "./database"
import { UsageError } from "./options"

const LONGEST_PLACE = 500

/** Records a backup that `huiwu backup` has written, if it is on another disk than the data directory. */
export async function recordIfElsewhere(databaseUrl: string, file: string, data: string, madeAt: Date): Promise<void> {
  if (!existsSync(data) || !(await isOnOtherDisk(path.dirname(file), data))) return
  await addErasures(path.dirname(file), await readErasures(data))
  await withClient(databaseUrl, (client) => recordCopy(client, "command", file, madeAt))
}

/** `huiwu backup --copied-to PLACE`: the operator's own job has copied the newest automatic backup to where Huiwu cannot look. */
export async function reportCopy(data: string, place: string): Promise<number> {
  if (place.trim() === "" || place.length > LONGEST_PLACE)
    throw new UsageError(
      `请在 --copied-to 后写明存放位置，至多 ${LONGEST_PLACE} 个字符。`,
      `Name the place after --copied-to, in at most ${LONGEST_PLACE} characters.`,
    )
  const database = await visitDatabase(data)
  try {
    await refuseNeverStarted(database.url)
    await withClient(database.url, async (client) => {
      const { rows } = await client.query<{ madeAt: Date | null }>(
        `SELECT max("startedAt") AS "madeAt" FROM "BackupRun" WHERE error IS NULL`,
      )
      if (!rows[0]?.madeAt) throw new LauncherError("尚无自动备份，未作记录。", "There is no automatic backup yet.")
      await recordCopy(client, "script", place, rows[0].madeAt)
    })
  } finally {
    await database.stop()
  }
  console.log(bilingual(`已记录，${COPY_DAYS} 天内有效。`, `Recorded. It counts for ${COPY_DAYS} days.`, " "))
  return 0
}
