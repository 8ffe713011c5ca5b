import { visibleEvents } from "@/lib/core/events/queries/list"
import type { UserActor } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import { db } from "@/lib/platform/db"

export const IN_SERIES = { id: true, kind: true, bodyId: true, title: true, startsOn: true } as const

/** The events that the actor may see whose kept lessons have not become tasks, each with their number. */
export async function uncarriedLessons(actor: UserActor) {
  const rows = await db().lesson.findMany({
    where: { kept: true, taskId: "", event: visibleEvents(actor) },
    select: { event: { select: IN_SERIES } },
  })
  const groups = [...groupedBy(rows, ({ event }) => event.id).values()]
  return groups.flatMap(([first, ...others]) => (first ? [{ ...first.event, count: others.length + 1 }] : []))
}
