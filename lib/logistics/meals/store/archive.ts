import type { ArchiveInput, ArchivePart } from "@/lib/core/contracts/archive"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { eventPaper } from "@/lib/session/documents/rules/event-paper"
import { mealPaperInput } from "../schema/inputs"
import { printMeals } from "./paper"

/** The table of all sittings, which names nobody. */
export async function archivePart(input: ArchiveInput): Promise<ArchivePart> {
  const { actor, event, locale } = input
  const eventId = event.id
  const exists = event.kind !== "visit" && (await db().sitting.count({ where: { eventId } })) > 0
  const file = () => printMeals(actor, mealPaperInput.parse({ eventId }), input)
  return eventPaper(exists, event.title, wordsFor(locale, "archive"), { key: "meals", kind: "logistics", file })
}
