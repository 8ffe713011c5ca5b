import type { ArchiveInput, ArchivePart } from "@/lib/core/contracts/archive"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { eventPaper } from "@/lib/session/documents/rules/event-paper"
import { taskPaperInput } from "../schema"
import { printTasks } from "./papers"

/** Who had which task. */
export async function archivePart(input: ArchiveInput): Promise<ArchivePart> {
  const { actor, event, locale } = input
  const eventId = event.id
  const exists = (await db().task.count({ where: { eventId } })) > 0
  const file = () => printTasks(actor, taskPaperInput.parse({ eventId, paper: "breakdown" }), input)
  return eventPaper(exists, event.title, wordsFor(locale, "archive"), { key: "tasks", kind: "preparation", file })
}
