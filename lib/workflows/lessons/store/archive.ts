import type { ArchiveInput, ArchivePart } from "@/lib/core/contracts/archive"
import { dayOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { eventPaper } from "@/lib/session/documents/rules/event-paper"
import { reportTable } from "@/lib/session/documents/rules/report"
import { handOutReport } from "@/lib/session/documents/store/report"
import { lessonsOf } from "../queries/lessons"

/** The lessons that were kept. Those that nobody has decided on are a reminder, so that whoever closes an event is led to them. */
export async function archivePart(input: ArchiveInput): Promise<ArchivePart> {
  const { actor, event, locale } = input
  const t = wordsFor(locale, "lessons")
  const lessons = await lessonsOf(event, input)
  const kept = lessons.filter(({ state }) => state === "kept")
  const count = lessons.filter(({ state }) => state === "open").length
  const table = reportTable(
    "",
    [
      [t("source"), 6],
      [t("cause"), 18],
      [t("text"), 18],
    ],
    kept.map(({ source, cause, text }) => [t(`sources.${source}`), cause, text]),
  )
  const report = { title: t("title"), subtitle: event.title, blocks: [table] }
  const { keptAt } = (await db().lesson.aggregate({ where: { eventId: event.id }, _max: { keptAt: true } }))._max
  const file = () => handOutReport(actor, event, { report, people: [] }, input)
  return {
    ...eventPaper(kept.length > 0, event.title, wordsFor(locale, "archive"), {
      key: "lessons",
      kind: "preparation",
      day: keptAt ? dayOf(keptAt, event.zone) : event.endsOn,
      file,
    }),
    missing:
      count > 0 ? [{ sentence: t("undecided", { count }), href: `/events/${event.id}/lessons`, isReminder: true }] : [],
  }
}
