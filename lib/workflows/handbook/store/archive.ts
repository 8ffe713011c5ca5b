import type { ArchiveInput, ArchivePart } from "@/lib/core/contracts/archive"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { eventPaper } from "@/lib/session/documents/rules/event-paper"
import { handbookInput } from "../schema"
import { printHandbook } from "./print"

/** The deputies' edition of a published session's handbook. */
export async function archivePart(input: ArchiveInput): Promise<ArchivePart> {
  const { actor, event, locale } = input
  const eventId = event.id
  const exists =
    event.kind === "event" && (await db().planVersion.count({ where: { eventId, status: "PUBLISHED" } })) > 0
  const file = () => printHandbook(actor, handbookInput.parse({ eventId }), input)
  return eventPaper(exists, event.title, wordsFor(locale, "archive"), { key: "handbook", kind: "preparation", file })
}
