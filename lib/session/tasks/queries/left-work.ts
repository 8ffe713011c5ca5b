import type { LeftWork } from "@/lib/core/contracts/left-work"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { STILL_TO_DO } from "./tasks"

export const leftWork: LeftWork = async ({ personId, locale }) => {
  if (personId === null) return []
  const tasks = await db().task.findMany({
    where: { AND: STILL_TO_DO, owner: { personId }, event: { archivedAt: null, id: { not: OFFICE_ID } } },
    select: { id: true, title: true, eventId: true, event: { select: { shortTitle: true } } },
    orderBy: [{ dueAt: "asc" }, { id: "asc" }],
  })
  const kind = wordsFor(locale, "tasks")("waiting.kind")
  return tasks.map(({ id, title, eventId, event }) => ({
    id,
    kind,
    title: `${title} · ${event.shortTitle}`,
    href: `/events/${eventId}/tasks`,
  }))
}
