import { writeAudits } from "@/lib/core/audit/store"
import { inEventOrOfficeAs } from "@/lib/core/events/store/lock"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { mayPlanTasks } from "../policy"
import { loadTaskStatesAt } from "../queries/task-states"
import { asSent, isAnnounced, type TaskState } from "../rules/announced"
import type { TaskInput } from "../schema"
import { announceTasks } from "./tell"

const isWaiting = (task: TaskState): boolean =>
  !task.isOver && !task.calledOff && !task.awaitsVersion && !isAnnounced(task)

/**
 * Announces a task and its owner's other new tasks in one message, without the usual wait and even in quiet hours.
 * Refusals: no_such_task, task_without_owner, task_awaits_publishing.
 */
export const sendTaskNow = (actor: Actor, { eventId, taskId }: TaskInput, now: Date): Promise<Outcome<null>> =>
  inEventOrOfficeAs(actor, eventId, mayPlanTasks, async (tx, event): Promise<Outcome<null>> => {
    const tasks = await loadTaskStatesAt(tx, event.id, now)
    const task = tasks.get(taskId)
    if (!task) return refuse({ code: "no_such_task" })
    if (!task.ownerId) return refuse({ code: "task_without_owner", title: task.title })
    if (task.awaitsVersion) return refuse({ code: "task_awaits_publishing" })
    const waiting = [...tasks.values()].filter((other) => other.ownerId === task.ownerId && isWaiting(other))
    await announceTasks(
      { tx, actor, event, now },
      waiting.map((was) => ({ was, is: asSent(was, now) })),
    )
    await writeAudits(
      tx,
      actor,
      waiting.map(({ id, title }) => ({ eventId, action: "task.send", subject: { kind: "task", id, title } })),
    )
    return accept(null)
  })
