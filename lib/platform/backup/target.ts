import { readlinkSync, realpathSync, statSync } from "node:fs"
import path from "node:path"
import { gunzippedStart, headOf } from "../file-head"
import { LauncherError } from "../postgres/launcher-error"
import { isSealed } from "./seal"

/** Every release begins the header with its format. */
const PLAIN_START = '{"format":"huiwu-backup-'

/** Judged by the first bytes, so a backup that was cut off, or sealed with another key, counts too. */
const isBackup = async (file: string): Promise<boolean> =>
  (await isSealed(file)) || gunzippedStart(headOf(file, 4096)).startsWith(PLAIN_START)

/** The end of a chain of symbolic links, which need not exist. */
function followLinks(file: string): string {
  try {
    return followLinks(path.resolve(realpathSync(path.dirname(file)), readlinkSync(file)))
  } catch {
    return file
  }
}

/**
 * The path that a backup named `file` gets, after following symbolic links. Throws unless nothing is there yet, an empty file, or an
 * earlier backup.
 */
export async function resolveBackupTarget(file: string): Promise<string> {
  // This also throws for links that go round in a circle.
  const stats = statSync(file, { throwIfNoEntry: false })
  if (stats && !stats.isFile())
    throw new LauncherError(
      `无法写入 ${file}：该路径是目录、设备或管道，未生成备份。请指定文件名。`,
      `${file} cannot be written, because it is a folder, device or pipe. There is no backup. Name a file.`,
    )
  if (stats && stats.size > 0 && !(await isBackup(file)))
    throw new LauncherError(
      `${file} 已存在，且不是会务系统的备份，未予覆盖，也未生成备份。请改用其他文件名，或先移走该文件。`,
      `${file} exists and is not a backup of Huiwu, so it was not overwritten and there is no backup. Name another file, or move this one away.`,
    )
  return followLinks(path.resolve(file))
}
