import { COPY_DAYS, findFreshCopy, SAME_DISK } from "@/lib/platform/backup/copies"
import { englishDetail } from "@/lib/platform/operator-language"
import { withClient } from "@/lib/platform/postgres/connection"
import { backupFolder } from "../backup-keep"
import { type Finding, fine, note, warning } from "./finding"

type Row = { way: string; place: string; madeAt: Date | null; error: string }

/** Warns until a recent backup exists away from the data directory's disk. */
export async function checkBackupCopy(databaseUrl: string, data: string, now: Date): Promise<Finding> {
  const { rows } = await withClient(databaseUrl, (client) => client.query<Row>(`SELECT * FROM "BackupCopy"`))
  const chosen = rows.find(({ way }) => way === "folder")
  if (chosen?.error) {
    const [zh, en] =
      chosen.error === SAME_DISK ? ["该目录不在其他磁盘上", "it is not on another disk"] : [chosen.error, chosen.error]
    return warning(
      `备份无法复制到 ${chosen.place}：${zh}`,
      `backups cannot be copied to the chosen folder${englishDetail(` ${chosen.place}: ${en}`)}`,
    )
  }
  const copy = findFreshCopy(rows, now)
  if (copy) {
    const [zh, en] =
      copy.way === "download" ? ["已在浏览器中下载", "downloaded in the browser"] : [copy.place, copy.place]
    return fine(`其他位置存有近期的备份：${zh}`, `a recent backup exists elsewhere${englishDetail(`: ${en}`)}`)
  }
  if (backupFolder(data) === null)
    return note("自动备份已关闭，请自行备份到其他位置", "automatic backups are off: keep backups of your own elsewhere")
  return warning(
    `其他位置没有 ${COPY_DAYS} 天内的备份，数据目录所在的磁盘损坏时，备份和密钥将一并丢失。请在“设置”的“备份”页面指定其他磁盘上的目录，或设置 HUIWU_BACKUPS`,
    `no backup of the last ${COPY_DAYS} days exists elsewhere, so backups and their key would be lost with the data directory's disk: choose a folder on another disk under Settings, Backup, or set HUIWU_BACKUPS`,
  )
}
