import type { ReactElement } from "react"
import { TasksPanel } from "@/app/(office)/events/[eventId]/_overview/tasks-panel"
import type { UserActor } from "@/lib/kernel/actor"
import { mayPlanTasks } from "@/lib/session/tasks/policy"
import { tasksFor } from "@/lib/session/tasks/queries/tasks"

/** The task line of a small meeting, and its open tasks. The key tasks are shown with the meeting's preparations instead. */
export async function MeetingTasks({
  actor,
  eventId,
}: {
  actor: UserActor
  eventId: string
}): Promise<ReactElement | null> {
  const found = await tasksFor(actor, eventId)
  if (!found || !mayPlanTasks(actor, found.membership)) return null
  const due = found.tasks.filter(({ kind, status }) => kind === "OTHER" && status !== "DONE")
  const title = found.tasks.some(({ kind }) => kind !== "OTHER") ? "other" : "next"
  return <TasksPanel title={title} overview={{ event: found.event, due, mayPlanTasks: true }} />
}
