import type { Zone } from "@/lib/kernel/zoned"
import { ATTENTION_REASONS, findAttentionReason } from "@/lib/session/tasks/rules/attention"
import { isOverdue } from "@/lib/session/tasks/rules/key-tasks"
import type { TaskDto } from "@/lib/session/tasks/schema"

export const SHOWS = ["open", ...ATTENTION_REASONS, "unowned", "checklist", "done", "all"] as const
export type Show = (typeof SHOWS)[number]
/** `ownerId`: the tasks of this owner or helper; "" = all. `query`: part of a title, a meeting or a name. */
export type TaskFilter = { show: Show; ownerId: string; query: string }

const isShown: Record<Show, (task: TaskDto, now: Date, zone: Zone) => boolean> = {
  open: ({ status }) => status !== "DONE",
  overdue: isOverdue,
  unownedSoon: (task, now, zone) => findAttentionReason(task, now, zone) === "unownedSoon",
  unconfirmed: (task, now, zone) => findAttentionReason(task, now, zone) === "unconfirmed",
  unowned: ({ ownerId, status }) => !ownerId && status !== "DONE",
  checklist: ({ proof }) => proof !== "words",
  done: ({ status }) => status === "DONE",
  all: () => true,
}

export function filteredTasks(tasks: readonly TaskDto[], filter: TaskFilter, now: Date, zone: Zone): TaskDto[] {
  const { show, ownerId } = filter
  const query = filter.query.trim()
  return tasks.filter(
    (task) =>
      isShown[show](task, now, zone) &&
      (ownerId === "" || task.ownerId === ownerId || task.helpers.some(({ id }) => id === ownerId)) &&
      `${task.title}${task.meetingTitle}${task.ownerName}`.includes(query),
  )
}
