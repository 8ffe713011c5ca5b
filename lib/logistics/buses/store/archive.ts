import type { ArchiveAsk, ArchivePart } from "@/lib/core/contracts/archive"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { eventPaper } from "@/lib/session/documents/rules/event-paper"
import { busPaperAsk } from "../schema/asks"
import { printBuses } from "./paper"

/** Who rode which bus. */
export async function archivePart(ask: ArchiveAsk): Promise<ArchivePart> {
  const { actor, event, locale } = ask
  const eventId = event.id
  const exists = (await db().busRider.count({ where: { participation: { eventId } } })) > 0
  const file = () => printBuses(actor, busPaperAsk.parse({ eventId }), ask)
  return eventPaper(exists, event.title, wordsFor(locale, "archive"), { key: "buses", kind: "logistics", file })
}
