import type { z } from "zod"
import type { UserActor } from "@/lib/kernel/actor"
import type { Outcome } from "@/lib/kernel/outcome"
import { refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { loadReportDigest } from "@/lib/session/documents/queries/report-digest"
import { reportContents } from "@/lib/session/documents/rules/printed/reports"
import type { PrintedFile, PrintRefusal } from "@/lib/session/documents/store/print"
import type { PrintMoment } from "@/lib/session/documents/store/report"
import { handOutReport } from "@/lib/session/documents/store/report"
import { buildRunPaper } from "../queries/papers"
import { runSheetFor } from "../queries/sheets"
import { paperMark } from "../rules/fields"
import { kindOfPaper } from "../rules/printed"
import type { runPaperInput } from "../schema"

/** `isReplacement`: for an outdated print, which is replaced even if nothing is left of it. */
type RunPaperRequest = z.output<typeof runPaperInput> & {
  readonly isForArchive?: boolean
  readonly isReplacement?: boolean
}

/**
 * A paper of a run sheet, marked as a draft unless the meeting is published as it stands. A script with gaps is a draft too.
 * Records the print, unless it is a copy for the archive. Refuses nothing_to_print.
 */
export async function printRunSheet(
  actor: UserActor,
  { paper, format, isForArchive, isReplacement = false, ...input }: RunPaperRequest,
  when: PrintMoment,
): Promise<Outcome<PrintedFile, PrintRefusal>> {
  const found = await runSheetFor(actor, input)
  if (!found?.sheet) return refuse({ code: "nothing_to_print" })
  const { sheet, context } = found
  const built = buildRunPaper(paper, sheet, context, when.locale, isReplacement)
  if (!built) return refuse({ code: "nothing_to_print" })
  const report = { ...built.report, mark: found.unpublished ? wordsFor(when.locale, "live")("draft") : "" }
  const given = { report, format, people: built.people }
  if (isForArchive) return handOutReport(actor, context.event, given, when)
  const contents = reportContents(await loadReportDigest(built, format), when.locale, format)
  const mark = JSON.stringify({ [paper]: paperMark(paper, sheet, context) })
  const storeMark = (tx: Tx): Promise<unknown> =>
    tx.$executeRaw`UPDATE "RunSheet" SET printed = printed || ${mark}::jsonb WHERE "meetingId" = ${input.meetingId}`
  const print = { kind: kindOfPaper(paper), meetingId: input.meetingId, contents, alsoWrite: storeMark }
  return handOutReport(actor, context.event, { ...given, print }, when)
}
