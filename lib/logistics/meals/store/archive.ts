import type { ArchiveAsk, ArchivePart } from "@/lib/core/contracts/archive"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { eventPaper } from "@/lib/session/documents/rules/event-paper"
import { mealPaperAsk } from "../schema/asks"
import { printMeals } from "./paper"

/** The table of all sittings, which names nobody. */
export async function archivePart(ask: ArchiveAsk): Promise<ArchivePart> {
  const { actor, event, locale } = ask
  const eventId = event.id
  const exists = event.kind !== "visit" && (await db().sitting.count({ where: { eventId } })) > 0
  const file = () => printMeals(actor, mealPaperAsk.parse({ eventId }), ask)
  return eventPaper(exists, event.title, wordsFor(locale, "archive"), { key: "meals", kind: "logistics", file })
}
