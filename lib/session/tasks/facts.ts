import type { Reads, RowsRead } from "@/lib/core/contracts/facts"
import { groupedBy } from "@/lib/kernel/grouped"
import type { Rows } from "@/lib/kernel/tables/table"
import { soonestFirst } from "./rules/order"
import type { TaskRecord } from "./schema"
import type { taskTables } from "./tables"

type Source = Rows<typeof taskTables>
const reads = { Task: "all", TaskHelper: "all" } as const satisfies Reads<Source>

/** Keys of findings are made of instants, so these must be written alike whatever the zone of the database. */
const inUtc = (instant: string | null): string | null => instant && new Date(instant).toISOString()

/** The checks of key tasks read `tasks`, and those of all work `work`. */
function facts({ Task, TaskHelper }: RowsRead<Source, typeof reads>): Record<"tasks" | "work", readonly TaskRecord[]> {
  const helpers = groupedBy(TaskHelper, ({ taskId }) => taskId)
  const work = soonestFirst(
    Task.map((task) => ({
      ...task,
      dueAt: inUtc(task.dueAt),
      assignedAt: inUtc(task.assignedAt),
      acceptedAt: inUtc(task.acceptedAt),
      doneAt: inUtc(task.doneAt),
      helperIds: (helpers.get(task.id) ?? []).map(({ participationId }) => participationId).sort(),
    })),
  )
  return { tasks: work, work }
}

export const taskFacts = { reads, of: facts }
