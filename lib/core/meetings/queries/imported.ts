import { z } from "zod"
import type { Tx } from "@/lib/platform/db"
import type { ImportedMeeting } from "../rules/import/by-hand"

const imported = z.record(z.string(), z.string()).catch({})

/** What the newest imported files said of an event's meetings, by meeting id. Callers check permissions. */
export async function importedBefore(tx: Tx, eventId: string): Promise<ReadonlyMap<string, ImportedMeeting>> {
  const rows = await tx.meeting.findMany({ where: { eventId }, select: { id: true, imported: true } })
  return new Map(rows.map((row) => [row.id, imported.parse(row.imported)]))
}
