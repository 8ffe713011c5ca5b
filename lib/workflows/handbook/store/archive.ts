import type { ArchiveAsk, ArchivePart } from "@/lib/core/contracts/archive"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { eventPaper } from "@/lib/session/documents/rules/event-paper"
import { handbookAsk } from "../schema"
import { printHandbook } from "./print"

/** The deputies' edition of a published session's handbook. */
export async function archivePart(ask: ArchiveAsk): Promise<ArchivePart> {
  const { actor, event, locale } = ask
  const eventId = event.id
  const exists =
    event.kind === "event" && (await db().planVersion.count({ where: { eventId, status: "PUBLISHED" } })) > 0
  const file = () => printHandbook(actor, handbookAsk.parse({ eventId }), ask)
  return eventPaper(exists, event.title, wordsFor(locale, "archive"), { key: "handbook", kind: "preparation", file })
}
