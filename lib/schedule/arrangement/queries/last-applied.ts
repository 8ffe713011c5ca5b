import { z } from "zod"
import type { Tx } from "@/lib/platform/db"

const written = z.object({
  _places: z.array(
    z.object({
      meetingId: z.string(),
      revision: z.number(),
      roomId: z.string().nullable(),
      from: z.number().nullable(),
      to: z.number().nullable(),
    }),
  ),
  _closure: z.string().nullable().default(null),
})
type Written = z.output<typeof written>
export type Applied = { at: Date; actorName: string; places: Written["_places"]; closure: string | null }

/**
 * The last accepted arrangement, unless it has been undone: the earlier places of its meetings, with the revisions it
 * gave them, and the closure that came with it. Null when there is none. Callers check permissions.
 */
export async function lastApplied(eventId: string, tx: Tx): Promise<Applied | null> {
  const row = await tx.auditEntry.findFirst({
    where: { eventId, action: { in: ["arrangement.apply", "arrangement.undo"] } },
    orderBy: { id: "desc" },
    select: { action: true, at: true, actorName: true, before: true },
  })
  if (row?.action !== "arrangement.apply") return null
  const read = written.safeParse(row.before)
  if (!read.success || read.data._places.length === 0) return null
  return { at: row.at, actorName: row.actorName, places: read.data._places, closure: read.data._closure }
}
