import { groupedBy } from "@/lib/kernel/grouped"
import type { AnyRows, Rows } from "@/lib/kernel/tables/table"
import { announcement } from "../schema/announcement"
import type { taskTables } from "../tables"
import { readHelperMark, readMarks, writeMarks } from "./released-marks"

type TaskRows = Pick<Rows<typeof taskTables>, "Task" | "TaskHelper">

/** Files of releases up to 0.6 have a task's announcement only as marks in `told`. They get what the database's upgrade gives. */
export function withAnnouncementColumns(
  rows: TaskRows & { readonly Event: readonly { readonly settings: unknown }[] },
  written: AnyRows,
): TaskRows {
  const isEarlier = (at: number): boolean => !("needsAccepting" in (written.Task?.[at] ?? {}))
  const marks = new Map(rows.Task.map((task, at) => [task.id, isEarlier(at) ? Object(task).told : null]))
  const hadAccepting = Object(rows.Event[0]?.settings).eventType !== "ordinary"
  const Task = rows.Task.map((task, at) =>
    isEarlier(at) ? { ...task, ...readMarks(task, marks.get(task.id)), needsAccepting: hadAccepting } : task,
  )
  const TaskHelper = rows.TaskHelper.map((helper) => ({
    ...helper,
    announcedAt: helper.announcedAt ?? readHelperMark(helper.participationId, marks.get(helper.taskId) ?? {}),
  }))
  return { Task, TaskHelper }
}

/** Adds the released field `told` to the tasks, for programs that read it. */
export function withMarks({ Task, TaskHelper }: TaskRows): AnyRows {
  const helpers = groupedBy(TaskHelper, ({ taskId }) => taskId)
  return {
    Task: Task.map((task) => ({ ...task, told: writeMarks(announcement.parse(task), helpers.get(task.id) ?? []) })),
  }
}
