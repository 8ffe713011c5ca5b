import { db } from "@/lib/platform/db"
import { finishTask } from "@/lib/session/tasks/store/work"
import { minutesAfter } from "../days"
import { must } from "../must"
import type { DemoOffice } from "../office"

/** Finishes the tasks of an event that are due by `now`, each just before its deadline. */
export async function finishDueTasks({ organiser }: DemoOffice, eventId: string, now: Date): Promise<void> {
  const tasks = await db().task.findMany({ where: { eventId, status: { not: "DONE" }, dueAt: { lte: now } } })
  for (const { id: taskId, dueAt } of tasks)
    must(
      "task",
      await finishTask(organiser, { eventId, taskId, result: "已完成并核对" }, minutesAfter(dueAt ?? now, -20)),
    )
}
