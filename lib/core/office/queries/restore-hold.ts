import { db } from "@/lib/platform/db"

/** True from a restore until an administrator has decided about the waiting messages. Nothing may be sent meanwhile. */
export const isHeldAfterRestore = async (): Promise<boolean> => (await db().restoreHold.count()) > 0
