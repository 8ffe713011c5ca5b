import type { Waiting, WaitingItem } from "@/lib/core/contracts/waiting"
import { mayRunEvent } from "@/lib/core/events/policy"
import { dayOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { IN_SERIES, uncarriedLessons } from "../queries/uncarried"
import { follows } from "../rules/series"
import { carryLessons } from "./carry"

/** Kept lessons whose next event has been made. One press makes them its tasks. */
export const waiting: Waiting = async ({ actor, now, zone, locale, events }) => {
  const run = [...events.values()].filter(
    ({ endsOn, membership }) => endsOn >= dayOf(now, zone) && mayRunEvent(actor, membership),
  )
  const uncarried = run.length > 0 ? await uncarriedLessons(actor) : []
  if (uncarried.length === 0) return []
  const coming = await db().event.findMany({
    where: {
      id: { in: run.map(({ id }) => id) },
      OR: [{ kind: "event" }, { meetings: { some: { cancelledAt: null } } }],
    },
    select: IN_SERIES,
    orderBy: { startsOn: "asc" },
  })
  const t = wordsFor(locale, "lessons")
  return uncarried.flatMap((last): WaitingItem[] => {
    const next = coming.find((event) => follows(event, last))
    if (!next) return []
    return [
      {
        code: "lessons_to_carry",
        id: `${last.id} ${next.id}`,
        due: events.get(next.id)?.due ?? null,
        kind: t("waiting.kind"),
        sentence: t("earlier", { title: last.title, count: last.count }),
        detail: next.title,
        href: `/events/${next.id}/lessons`,
        button: t("carry"),
        marks: "lessons",
        eventId: next.id,
        press: {
          done: t("carried", { count: last.count }),
          settle: () => carryLessons(actor, { eventId: last.id, toId: next.id }),
        },
      },
    ]
  })
}
