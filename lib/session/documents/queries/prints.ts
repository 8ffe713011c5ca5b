import { db, type Tx } from "@/lib/platform/db"
import { type PrintedRecord, printedFormat } from "../schema/printed"

/** Only the latest prints of an event are read. Outdated ones are among them. */
const KEPT = 2000

/** The prints of an event or of one meeting, newest first, with their contents. Callers check permissions. */
export async function printedRecords(eventId: string, meetingId?: string, tx: Tx = db()): Promise<PrintedRecord[]> {
  const rows = await tx.printRecord.findMany({
    where: { eventId, ...(meetingId === undefined ? {} : { meetingId }) },
    orderBy: [{ createdAt: "desc" }, { id: "desc" }],
    take: KEPT,
    omit: { eventId: true, userId: true },
  })
  return rows.map(({ contents, ...row }) => ({
    ...row,
    contents: contents === null ? null : printedFormat.open(contents),
  }))
}

/** Whose name cards have been printed, by the id of the meeting. Callers check permissions. */
export async function printedCards(
  eventId: string,
  tx: Tx = db(),
): Promise<Map<string, { stage: boolean; hall: boolean }>> {
  const rows = await tx.$queryRaw<{ meetingId: string; stage: boolean; hall: boolean }[]>`
    SELECT "meetingId", bool_or(contents->>'part' IS DISTINCT FROM 'hall') AS stage,
      bool_or(contents->>'part' IS DISTINCT FROM 'stage') AS hall
    FROM "PrintRecord" WHERE "eventId" = ${eventId} AND kind = 'name-cards' AND "meetingId" IS NOT NULL GROUP BY "meetingId"`
  return new Map(rows.map(({ meetingId, ...parts }) => [meetingId, parts]))
}
