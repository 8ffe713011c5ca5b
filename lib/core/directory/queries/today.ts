import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { dayOf } from "@/lib/kernel/zoned"
import { db, type Tx } from "@/lib/platform/db"

/** The ISO day in the office's zone. */
export const officeDay = async (now: Date, tx: Tx = db()): Promise<string> =>
  dayOf(now, (await officeSettingsOf(tx)).zone)
