import { db } from "@/lib/platform/db"

/** Each confirmed key has a row among the office's settings, so a new key is asked about again. */
export const keyRowOf = (fingerprint: string): { id: string } => ({ id: `backup-key:${fingerprint}` })

/** Whether somebody has confirmed that a copy of this key of back-ups is kept away from the server. */
export const keyIsKeptElsewhere = async (fingerprint: string): Promise<boolean> =>
  (await db().officeSettings.count({ where: keyRowOf(fingerprint) })) > 0
