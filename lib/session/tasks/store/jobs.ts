import type { Job } from "@/lib/core/contracts/noun"
import { announceNewTasks } from "./remind"

export const jobs: readonly Job[] = [{ name: "new_tasks", everySeconds: 30, run: announceNewTasks }]
