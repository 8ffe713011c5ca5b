import type { ArchiveInput, ArchivePaper, ArchivePart } from "@/lib/core/contracts/archive"
import { isVisit } from "@/lib/core/events/schema"
import { wordsFor } from "@/lib/platform/messages"
import { visitFor } from "../queries/visit"
import { VISIT_PAPERS } from "../schema/inputs"
import { printVisit } from "./papers"

/** The plan, the approval and the list of a visit. Until it is settled, its list is missing. */
export async function archivePart(input: ArchiveInput): Promise<ArchivePart> {
  const { actor, event, now, locale } = input
  const eventId = event.id
  const visit = isVisit(event) ? (await visitFor(actor, eventId, now))?.visit : null
  if (!visit) return { papers: [], missing: [] }
  const t = wordsFor(locale, "archive")
  const isSettled = visit.state === "settled"
  const papers = VISIT_PAPERS.filter((paper) => isSettled || paper !== "list").map(
    (paper): ArchivePaper => ({
      key: paper,
      kind: paper === "plan" ? "preparation" : "logistics",
      title: t("named", { of: event.title, paper: wordsFor(locale, "visits")(`papers.${visit.kind}.${paper}`) }),
      file: () => printVisit(actor, { eventId, paper, format: "pdf" }, input),
    }),
  )
  return { papers, missing: isSettled ? [] : [{ sentence: t("gaps.unsettled"), href: `/visits/${eventId}` }] }
}
