import { handMessages, stillWaits } from "@/lib/core/notices/queries/by-hand"
import { db } from "@/lib/platform/db"
import { loadLines } from "@/lib/workflows/by-hand/queries/lines"
import type { HandLine } from "@/lib/workflows/by-hand/schema"

/** The lines of the list 待通知 at all desks. */
export const waitingLines = async (now: Date): Promise<HandLine[]> =>
  loadLines(db(), await handMessages(db(), stillWaits(now), now), now)

/** Everybody has been told all that waits. */
export const tellEverybody = (now: Date): Promise<unknown> =>
  db().handMessage.updateMany({ where: { toldAt: null }, data: { toldAt: now, how: "direct" } })
