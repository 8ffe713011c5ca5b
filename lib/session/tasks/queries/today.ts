import type { TodayPart } from "@/lib/core/contracts/today"
import { db } from "@/lib/platform/db"
import { mayReadTasks } from "../policy"
import { STILL_TO_DO } from "./tasks"

export const todayPart: TodayPart = {
  async progress(actor, eventId) {
    if (!mayReadTasks(actor)) return { done: 0, open: 0 }
    const [done, open] = await Promise.all([
      db().task.count({ where: { eventId, status: "DONE" } }),
      db().task.count({ where: { eventId, ...STILL_TO_DO } }),
    ])
    return { done, open }
  },
}
