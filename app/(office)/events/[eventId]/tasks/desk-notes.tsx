import { getLocale, getTranslations } from "next-intl/server"
import type { ReactNode } from "react"
import { CardMoves } from "@/components/session/tasks/card-moves"
import type { TaskNote } from "@/components/session/tasks/task-notes"
import { Badge } from "@/components/ui/badge"
import type { EventHead } from "@/lib/core/events/schema"
import { wordsFor } from "@/lib/platform/messages"
import { loadOpenProblems } from "@/lib/session/problems/queries/problems"
import { loadCardLists } from "@/lib/session/tasks/queries/card-list"
import type { TaskDto } from "@/lib/session/tasks/schema"

/** Marks the tasks that have an open problem, and lists the cards of those that move some. Callers check permissions. */
export async function loadDeskNotes(
  { id: eventId, zone }: EventHead,
  tasks: readonly TaskDto[],
  now: Date,
): Promise<Record<string, TaskNote>> {
  const [problems, cards, locale, t] = await Promise.all([
    loadOpenProblems([eventId], now),
    loadCardLists(eventId, tasks),
    getLocale(),
    getTranslations("problems"),
  ])
  const words = { locale, t: wordsFor(locale, "tasks"), changes: wordsFor(locale, "changes") }
  const markedIds = new Set(problems.map(({ taskId }) => taskId))
  const noteOf = (id: string): ReactNode => (
    <>
      {markedIds.has(id) ? (
        <Badge tone="amber" mark>
          {t("mark")}
        </Badge>
      ) : null}
      {cards.has(id) ? (
        <details>
          <summary className="text-blue text-sm">{words.t("cardMoves.title")}</summary>
          <CardMoves list={cards.get(id)} zone={zone} {...words} />
        </details>
      ) : null}
    </>
  )
  const noted = tasks.filter(({ id }) => markedIds.has(id) || cards.has(id))
  return Object.fromEntries(noted.map(({ id }) => [id, { note: noteOf(id) }]))
}
