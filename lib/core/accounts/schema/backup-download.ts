import { z } from "zod"

/** The command line trims the passphrase that it reads from a file. */
const passphrase = z.string().trim().max(200)

export const backupDownloadInput = z.object({ password: z.string().min(1).max(1000), passphrase, repeated: passphrase })
export type BackupDownloadInput = z.output<typeof backupDownloadInput>
