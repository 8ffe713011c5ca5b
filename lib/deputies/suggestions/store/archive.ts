import type { ArchivePaper, NounArchive } from "@/lib/core/contracts/archive"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { ACCEPTED } from "../queries/filters"
import { printSuggestionPaper } from "./papers"

/** A session's report on motions, its catalogue and its items. What was never checked is named as missing. */
export const archivePart: NounArchive["archivePart"] = async ({ event, actor, now, locale }) => {
  const intake = await db().suggestionIntake.findFirst({ where: { eventId: event.id } })
  if (!intake) return { papers: [], missing: [] }
  const t = wordsFor(locale, "suggestions")
  const accepted = await db().suggestion.count({ where: { intakeId: intake.id, ...ACCEPTED } })
  const count = await db().suggestion.count({ where: { intakeId: intake.id, state: "handedIn" } })
  const titles = { report: t("paper.reportTitle"), catalogue: t("paper.catalogue"), sheets: t("paper.sheet.all") }
  const papers = (accepted > 0 ? (["report", "catalogue", "sheets"] as const) : []).map(
    (paper): ArchivePaper => ({
      key: paper,
      kind: "suggestion",
      title: titles[paper],
      file: () => printSuggestionPaper(actor, { paper, intake: intake.id, item: "", format: "pdf" }, { now, locale }),
    }),
  )
  const href = `/suggestions?intake=${intake.id}&state=handedIn`
  return { papers, missing: count > 0 ? [{ sentence: t("waiting.toCheck", { count }), href }] : [] }
}
