import { type AuditRecord, writeAudit } from "@/lib/core/audit/store"
import { markShownOnPaper } from "@/lib/core/notices/store/heard"
import type { UserActor } from "@/lib/kernel/actor"
import { accept } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import type { RECORDED_KINDS } from "../schema"
import { type PrintedContents, printedFormat } from "../schema/printed"

export type PrintToRecord = {
  eventId: string
  kind: (typeof RECORDED_KINDS)[number]
  meetingId: string | null
  versionNumber: number | null
  releaseNumber: number | null
  contents: PrintedContents | null
  /** Who may learn of the plan from this print. */
  readerIds?: readonly string[]
  /** Writes what the paper's own module keeps of the print. */
  alsoWrite?: (tx: Tx) => Promise<unknown>
}

/** Records a print with its version or release and its contents, so that outdated prints can be found. */
export const recordPrint = (
  actor: UserActor,
  print: PrintToRecord,
  audit: AuditRecord,
  now: Date,
): Promise<{ ok: true; value: null }> =>
  inTransaction(async (tx) => {
    const { contents, readerIds, alsoWrite, ...row } = print
    await tx.printRecord.create({
      data: {
        ...row,
        contents: contents ? printedFormat.freeze(contents) : undefined,
        userId: actor.id,
        userName: actor.name,
        createdAt: now,
      },
    })
    if (readerIds && row.versionNumber !== null)
      await markShownOnPaper(tx, readerIds, row.kind === "slips" ? "slip" : "general", row.versionNumber, now)
    await alsoWrite?.(tx)
    await writeAudit(tx, actor, audit)
    return accept(null)
  })
