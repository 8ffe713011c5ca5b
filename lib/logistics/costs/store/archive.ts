import type { ArchiveInput, ArchivePart } from "@/lib/core/contracts/archive"
import { isVisit } from "@/lib/core/events/schema"
import { wordsFor } from "@/lib/platform/messages"
import { costsFor } from "../queries/costs"
import { printCosts } from "./papers"

/** The signed settlement. Where costs were kept and it is not signed, it is missing. */
export async function archivePart(input: ArchiveInput): Promise<ArchivePart> {
  const { actor, event, locale } = input
  const eventId = event.id
  const costs = isVisit(event) ? null : (await costsFor(actor, eventId))?.costs
  if (!costs) return { papers: [], missing: [] }
  const t = wordsFor(locale, "archive")
  if (!costs.signed.settlement)
    return { papers: [], missing: [{ sentence: t("gaps.unsettled"), href: `/events/${eventId}/costs` }] }
  const title = t("named", { of: event.title, paper: wordsFor(locale, "costs")("papers.settlement") })
  const file = () => printCosts(actor, { eventId, paper: "settlement", format: "pdf" }, input)
  return { papers: [{ key: "settlement", kind: "logistics", title, file }], missing: [] }
}
