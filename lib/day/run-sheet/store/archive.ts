import type { ArchiveInput, ArchivePaper, ArchivePart } from "@/lib/core/contracts/archive"
import type { PaperGap } from "@/lib/kernel/official/gaps"
import { dayOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { paperTitle } from "@/lib/session/documents/rules/event-paper"
import { runSheetFor } from "../queries/sheets"
import { scriptGaps } from "../rules/gaps"
import { printRunSheet } from "./papers"

/** The run sheet and the script of each meeting that has one. A script with gaps is filed as the draft that it is, and named among what is missing. */
export async function archivePart(input: ArchiveInput): Promise<ArchivePart> {
  const { actor, event, locale } = input
  const eventId = event.id
  const sheets = await db().runSheet.findMany({
    where: { meeting: { eventId, cancelledAt: null } },
    select: { meeting: { select: { id: true, title: true, startsAt: true } } },
    orderBy: { meeting: { startsAt: "asc" } },
  })
  const papers = sheets.flatMap(({ meeting: { id, title, startsAt } }) =>
    (["sheet", "script"] as const).map(
      (paper): ArchivePaper => ({
        key: paper === "sheet" ? id : `${paper} ${id}`,
        kind: "preparation",
        title: paperTitle(title, wordsFor(locale, "live")(`papers.${paper}`), wordsFor(locale, "archive")),
        day: startsAt ? dayOf(startsAt, event.zone) : undefined,
        file: () => printRunSheet(actor, { eventId, meetingId: id, paper, format: "pdf", isForArchive: true }, input),
      }),
    ),
  )
  const missing: PaperGap[] = []
  for (const { id: meetingId, title } of sheets.map(({ meeting }) => meeting)) {
    const found = await runSheetFor(actor, { eventId, meetingId })
    const count = found?.sheet ? scriptGaps(found.sheet, found.context).length : 0
    const sentence = wordsFor(locale, "runSheet")("gap.inArchive", { title, count })
    if (count > 0) missing.push({ sentence, href: `/events/${eventId}/run-sheets/${meetingId}` })
  }
  return { papers, missing }
}
