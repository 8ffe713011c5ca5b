import { getTranslations } from "next-intl/server"
import type { ReactElement } from "react"
import { QuickAdd } from "@/components/session/tasks/quick-add"
import { WorkList } from "@/components/session/tasks/task-parts"
import { Panel } from "@/components/ui/panel"
import { leadContextOf } from "@/lib/core/events/queries/deadlines"
import { assemblyOf } from "@/lib/core/events/rules/assembly"
import { clock } from "@/lib/platform/clock"
import type { Overview } from "@/lib/workflows/readiness/queries/overview"
import { acceptTaskAction, createTaskAction, finishTaskAction, reopenTaskAction } from "../tasks/actions"

const ACTIONS = {
  create: createTaskAction,
  accept: acceptTaskAction,
  finish: finishTaskAction,
  reopen: reopenTaskAction,
}

/** A line for adding a task, and the open tasks that are due first. */
export async function TasksPanel({
  overview: { event, due, taskChoices },
}: {
  overview: Overview
}): Promise<ReactElement> {
  const [t, leadGround] = await Promise.all([getTranslations("overview.jobs.tasks"), leadContextOf(event)])
  const shared = { zone: event.zone, now: clock.now(), actions: ACTIONS }
  return (
    <Panel title={t("next")}>
      <div className="border-line-2 border-b px-4 py-3">
        <QuickAdd scene={{ ...shared, ...taskChoices, eventId: event.id, leadGround, assembly: assemblyOf(event) }} />
      </div>
      <WorkList {...shared} tasks={due} />
    </Panel>
  )
}
