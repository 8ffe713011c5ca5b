import type { Job } from "@/lib/core/contracts/noun"
import { remindOfTasks } from "./remind"

export const jobs: readonly Job[] = [{ name: "task_reminders", everySeconds: 300, run: remindOfTasks }]
