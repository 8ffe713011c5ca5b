import type { Prisma } from "@/lib/generated/prisma/client"
import { db, type Tx } from "@/lib/platform/db"
import { type PrintedRecord, printedFormat } from "../schema/printed"
import { isReportKind, REPORT_KINDS, type ReportPrint } from "../schema/printed-reports"

/** Only the latest prints of an event are read. Outdated ones are among them. */
const KEPT = 2000

async function loadPrints(where: Prisma.PrintRecordWhereInput, tx: Tx): Promise<PrintedRecord[]> {
  const rows = await tx.printRecord.findMany({
    where,
    orderBy: [{ createdAt: "desc" }, { id: "desc" }],
    take: KEPT,
    omit: { eventId: true, userId: true },
  })
  return rows.map(({ contents, ...row }) => ({
    ...row,
    contents: contents === null ? null : printedFormat.open(contents),
  }))
}

/** The prints of an event or of one meeting, newest first, with their contents. Callers check permissions. */
export const printedRecords = (eventId: string, meetingId?: string, tx: Tx = db()): Promise<PrintedRecord[]> =>
  loadPrints({ eventId, meetingId }, tx)

/** The prints of an event's reports, newest first. Callers check permissions. */
export const loadReportPrints = async (eventId: string): Promise<ReportPrint[]> =>
  (await loadPrints({ eventId, kind: { in: [...REPORT_KINDS] } }, db())).filter((print): print is ReportPrint =>
    isReportKind(print.kind),
  )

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
