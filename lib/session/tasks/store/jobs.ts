import type { Job } from "@/lib/core/contracts/noun"
import { finishCardTasks, finishNoticeTasks } from "./auto-finish"
import { announceNewTasks, NEW_TASK_WAIT, remindOfTasks } from "./remind"

async function followTasks(now: Date): Promise<void> {
  await finishNoticeTasks(now)
  await finishCardTasks(now)
  await remindOfTasks(now, NEW_TASK_WAIT)
}

export const jobs: readonly Job[] = [
  { name: "task_reminders", everySeconds: 300, run: followTasks },
  { name: "new_tasks", everySeconds: 30, run: announceNewTasks },
]
