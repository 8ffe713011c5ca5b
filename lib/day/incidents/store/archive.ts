import type { ArchiveAsk, ArchivePaper, ArchivePart } from "@/lib/core/contracts/archive"
import { dayOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { printTrouble } from "./papers"

/** The record of each incident. */
export async function archivePart(ask: ArchiveAsk): Promise<ArchivePart> {
  const { actor, event, locale } = ask
  const incidents = await db().incident.findMany({
    where: { eventId: event.id },
    select: { id: true, title: true, entries: { select: { at: true }, orderBy: { at: "asc" }, take: 1 } },
    orderBy: { id: "asc" },
  })
  const papers = incidents.map(
    ({ id, title, entries: [first] }): ArchivePaper => ({
      key: id,
      kind: "preparation",
      title: wordsFor(locale, "archive")("named", { of: title, paper: wordsFor(locale, "incidents")("record") }),
      day: first && dayOf(first.at, event.zone),
      file: () => printTrouble(actor, { eventId: event.id, incident: id }, ask),
    }),
  )
  return { papers, missing: [] }
}
