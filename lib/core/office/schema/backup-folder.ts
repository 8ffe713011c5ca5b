import { z } from "zod"

export const LONGEST_BACKUP_FOLDER = 500
/** An empty folder ends the copying. */
export const backupFolderInput = z.object({ folder: z.string().trim().max(LONGEST_BACKUP_FOLDER) })
export type BackupFolder = z.output<typeof backupFolderInput>
