import type { SearchHit, SearchQuestion } from "@/lib/core/contracts/search"
import { visibleEvents } from "@/lib/core/events/queries/list"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { mayReadMinutes } from "../policy"
import { minutesPath } from "../schema/minutes"
import { stageOf } from "./minutes"

export const order = 46
/** So many of the latest minutes are searched. */
const SEARCHED = 300

/** Minutes by their meeting, their number or the title of an item. */
export async function search({ actor, locale, best }: SearchQuestion): Promise<SearchHit[]> {
  if (!mayReadMinutes(actor, { areas: [] })) return []
  const t = wordsFor(locale, "minutes")
  const rows = await db().minutes.findMany({
    where: { event: visibleEvents(actor) },
    select: {
      meetingId: true,
      submitted: true,
      meeting: { select: { title: true } },
      letter: { select: { number: true, signedAt: true, noticeId: true } },
      parts: { where: { removed: false }, select: { title: true } },
    },
    orderBy: { id: "desc" },
    take: SEARCHED,
  })
  const names = rows.flatMap((row) =>
    [t("titleOf", row.meeting), row.letter?.number ?? "", ...row.parts.map(({ title }) => title)]
      .filter(Boolean)
      .map((name) => ({ name, row })),
  )
  return [...new Set(best(names, ({ name }) => name).map(({ row }) => row))].map((row) => ({
    kind: "minutes",
    key: row.meetingId,
    text: t("titleOf", row.meeting),
    aside: row.letter?.number || t(`stages.${stageOf(row)}`),
    href: minutesPath(row.meetingId),
  }))
}
