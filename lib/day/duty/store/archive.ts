import type { ArchiveInput, ArchivePart } from "@/lib/core/contracts/archive"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { eventPaper } from "@/lib/session/documents/rules/event-paper"
import { printDuty } from "./paper"

/** The event's duty roster. */
export async function archivePart(input: ArchiveInput): Promise<ArchivePart> {
  const { actor, event, locale } = input
  const eventId = event.id
  const exists = (await db().dutyShift.count({ where: { eventId } })) > 0
  const file = () => printDuty(actor, { eventId, month: "", format: "pdf" }, input)
  return eventPaper(exists, event.title, wordsFor(locale, "archive"), { key: "duty", kind: "logistics", file })
}
