import type { ArchiveInput, ArchivePart } from "@/lib/core/contracts/archive"
import { dayOf } from "@/lib/kernel/zoned"
import { wordsFor } from "@/lib/platform/messages"
import { eventPaper } from "@/lib/session/documents/rules/event-paper"
import { loadRotaStart } from "../queries/first-shift"
import { printShifts } from "./papers"

/** The event's rota, dated by its first shift. */
export async function archivePart(input: ArchiveInput): Promise<ArchivePart> {
  const { actor, event, locale } = input
  const start = await loadRotaStart(event.id)
  return eventPaper(start !== null, event.title, wordsFor(locale, "archive"), {
    key: "shifts",
    kind: "logistics",
    day: start ? dayOf(start, event.zone) : "",
    file: () =>
      printShifts(actor, { eventId: event.id, paper: "rota", of: "", format: "pdf", isForArchive: true }, input),
  })
}
