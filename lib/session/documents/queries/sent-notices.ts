import type { EventHead } from "@/lib/core/events/schema"
import { groupedBy } from "@/lib/kernel/grouped"
import { listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { momentLabel } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { withPresentJoinDetails } from "@/lib/session/itineraries/queries/notice-text"
import { changeWords } from "@/lib/session/itineraries/rules/change-words"
import { changesFormat } from "@/lib/session/itineraries/schema/itinerary"
import type { ReportBlock } from "../schema/report"

/** 通知发送记录: each notice with the changes that it told of and its recipients. Only those in `names` are named, and the others counted. */
export async function sentNoticeBlocks(
  { id: eventId, zone }: EventHead,
  names: ReadonlyMap<string, string>,
  locale: Locale,
): Promise<ReportBlock[]> {
  const t = wordsFor(locale, "archive")
  const ofChanges = wordsFor(locale, "changes")
  const notices = await db().notice.findMany({
    where: { eventId },
    include: { recipients: { select: { participationId: true, changes: true } } },
    orderBy: { createdAt: "asc" },
  })
  const whom = (recipients: readonly { participationId: string }[]): string => {
    const ids = new Set(recipients.map(({ participationId }) => participationId))
    const named = [...names].flatMap(([id, name]) => (ids.has(id) ? name : []))
    const others = ids.size - named.length
    return listed([...named, ...(others > 0 ? [t("sent.others", { count: others })] : [])], locale)
  }
  return notices.flatMap(({ title, body, createdAt, authorName, recipients }): ReportBlock[] => {
    const ownChanges = recipients.flatMap(({ participationId, changes }) => {
      const read = changesFormat.read(changes)
      return (read.ok ? read.value : []).map((change) => ({
        participationId,
        words: changeWords(change, ofChanges, zone, locale),
      }))
    })
    const lines = [
      `${momentLabel(createdAt, zone, locale)} · ${authorName}`,
      withPresentJoinDetails(body),
      ...[...groupedBy(ownChanges, ({ words }) => words)].map(([change, own]) =>
        t("sent.change", { change, names: own.length === recipients.length ? t("sent.all") : whom(own) }),
      ),
      t("sent.recipients", { count: recipients.length, names: whom(recipients) }),
    ]
    return [
      { kind: "heading", text: title },
      { kind: "text", text: lines.join("\n") },
    ]
  })
}
