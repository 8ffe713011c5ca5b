import type { ArchiveAsk, ArchivePart } from "@/lib/core/contracts/archive"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { eventPaper } from "@/lib/session/documents/rules/event-paper"
import { printDuty } from "./paper"

/** The event's duty roster. */
export async function archivePart(ask: ArchiveAsk): Promise<ArchivePart> {
  const { actor, event, locale } = ask
  const eventId = event.id
  const exists = (await db().dutyShift.count({ where: { eventId } })) > 0
  const file = () => printDuty(actor, { eventId, month: "", format: "pdf" }, ask)
  return eventPaper(exists, event.title, wordsFor(locale, "archive"), { key: "duty", kind: "logistics", file })
}
