import type { ArchiveAsk, ArchivePart } from "@/lib/core/contracts/archive"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { eventPaper } from "@/lib/session/documents/rules/event-paper"
import { lodgingPaperAsk } from "../schema/asks"
import { printLodging } from "./paper"

/** Who slept in which room, by delegation. */
export async function archivePart(ask: ArchiveAsk): Promise<ArchivePart> {
  const { actor, event, locale } = ask
  const eventId = event.id
  const exists = event.kind !== "visit" && (await db().stay.count({ where: { participation: { eventId } } })) > 0
  const file = () => printLodging(actor, lodgingPaperAsk.parse({ eventId, list: "groups" }), ask)
  return eventPaper(exists, event.title, wordsFor(locale, "archive"), { key: "lodging", kind: "logistics", file })
}
