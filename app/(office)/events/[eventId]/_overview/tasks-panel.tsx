import { getTranslations } from "next-intl/server"
import type { ReactElement } from "react"
import { WorkList } from "@/components/session/tasks/task-parts"
import { Panel } from "@/components/ui/panel"
import { clock } from "@/lib/platform/clock"
import type { Overview } from "@/lib/workflows/readiness/queries/overview"
import { acceptTaskAction, finishTaskAction, reopenTaskAction } from "../tasks/actions"
import { TaskLine } from "../tasks/task-line"
import { UntoldOwners } from "../tasks/untold-owners"

const ACTIONS = {
  accept: acceptTaskAction,
  finish: finishTaskAction,
  reopen: reopenTaskAction,
}

/** A line for adding a task, and the open tasks that are due first. */
export async function TasksPanel({
  overview: { event, due, mayPlanTasks },
  title = "next",
  heading,
}: {
  title?: "next" | "other"
  /** In place of the usual title. */
  heading?: string
  overview: Pick<Overview, "event" | "due" | "mayPlanTasks">
}): Promise<ReactElement> {
  const t = await getTranslations("overview.jobs.tasks")
  return (
    <Panel title={heading ?? t(title)}>
      {mayPlanTasks ? <TaskLine event={event} /> : null}
      <UntoldOwners eventId={event.id} maySend={mayPlanTasks}>
        <WorkList zone={event.zone} now={clock.now()} actions={ACTIONS} tasks={due} />
      </UntoldOwners>
    </Panel>
  )
}
