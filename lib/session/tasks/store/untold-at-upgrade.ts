import { z } from "zod"
import { inEventOrOfficeAs } from "@/lib/core/events/store/lock"
import { roomTitle } from "@/lib/core/venues/rules/room-title"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { accept } from "@/lib/kernel/outcome"
import { db } from "@/lib/platform/db"
import { mayPlanTasks } from "../policy"
import { loadTaskStates } from "../queries/task-states"
import { asSent } from "../rules/announced"
import { announceTasks } from "./tell"

/** Migration 0155 cannot read published plans, so it leaves a note wherever what somebody had heard differs from the draft. */
const PART = "task-at-upgrade"
const perhaps = z.string().nullable()
const place = z.object({ venueName: z.string(), name: z.string() }).nullable()
/** Null for a helper who had not heard of the task. */
const former = z
  .object({ startsAt: perhaps, dueAt: perhaps, calledOff: z.boolean(), occasion: z.string(), place })
  .nullable()

/** Tells those differences that are real, and removes the notes. */
export async function tellUntoldAtUpgrade(now: Date): Promise<void> {
  const events = await db().$queryRaw<{ id: string }[]>`
    SELECT DISTINCT "eventId" AS id FROM "HeardFact" JOIN "Task" task ON task.id = key WHERE part = ${PART}`
  for (const { id } of events)
    await inEventOrOfficeAs(THE_PROGRAM, id, mayPlanTasks, async (tx, event) => {
      const tasks = await loadTaskStates(tx, id)
      const notes = await tx.$queryRaw<{ participationId: string; key: string; value: unknown }[]>`
        DELETE FROM "HeardFact" WHERE part = ${PART} AND key = ANY(${[...tasks.keys()]}) RETURNING "participationId", key, value`
      const steps = notes.flatMap(({ participationId, key, value }) => {
        const task = tasks.get(key)
        if (!task || task.isOver || task.awaitsVersion) return []
        const heard = former.parse(value)
        const was = heard
          ? { ...task, ...heard, room: heard.place ? roomTitle(heard.place) : "" }
          : { ...task, helperIds: [] }
        return { was, is: asSent(task, now, was), readerIds: [participationId] }
      })
      return accept(await announceTasks({ tx, actor: THE_PROGRAM, event, now }, steps))
    })
}
