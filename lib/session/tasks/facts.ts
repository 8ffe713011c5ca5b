import type { Reads, RowsRead } from "@/lib/core/contracts/facts"
import type { peopleTables } from "@/lib/core/people/tables"
import { groupedBy } from "@/lib/kernel/grouped"
import type { Rows } from "@/lib/kernel/tables/table"
import { soonestFirst } from "./rules/order"
import type { OwnersPart } from "./rules/owner-name"
import type { CheckedTask } from "./schema"
import type { taskTables } from "./tables"

type Source = Rows<typeof taskTables> & Rows<typeof peopleTables>
const reads = {
  Task: [
    ...(["id", "kind", "title", "standard", "meetingId", "area", "stage", "proof", "priority", "position"] as const),
    ...(["ownerId", "backupId", "leaderId", "afterIds", "status", "result", "needsAccepting"] as const),
    ...(["startsAt", "dueAt", "leadDays", "leadMinutes", "assignedAt", "acceptedAt", "doneAt"] as const),
  ],
  TaskHelper: ["taskId", "participationId"],
  Participation: ["id", "personId", "tasksOnly"],
  Person: ["id", "name"],
} as const satisfies Reads<Source>

/** Keys of findings are made of instants, so these must be written alike whatever the zone of the database. */
const inUtc = (instant: string | null): string | null => instant && new Date(instant).toISOString()

/** The checks of key tasks read `tasks`, and those of all work `work`. */
function facts({
  Task,
  TaskHelper,
  Participation,
  Person,
}: RowsRead<Source, typeof reads>): Record<"tasks" | "work", readonly CheckedTask[]> & OwnersPart {
  const helpers = groupedBy(TaskHelper, ({ taskId }) => taskId)
  const work = soonestFirst(
    Task.map((task) => ({
      ...task,
      startsAt: inUtc(task.startsAt),
      dueAt: inUtc(task.dueAt),
      assignedAt: inUtc(task.assignedAt),
      acceptedAt: inUtc(task.acceptedAt),
      doneAt: inUtc(task.doneAt),
      helperIds: (helpers.get(task.id) ?? []).map(({ participationId }) => participationId).sort(),
    })),
  )
  const unlistedOwners = Participation.filter(({ tasksOnly }) => tasksOnly).map(
    ({ id, personId }) => [id, Person.find((person) => person.id === personId)?.name] as const,
  )
  return { tasks: work, work, unlistedOwners: Object.fromEntries(unlistedOwners) }
}

export const taskFacts = { reads, of: facts }
