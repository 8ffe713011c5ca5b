import { AWAY, DAYS, DETAILS, GONE, OF_FLEET } from "@/lib/core/contracts/change-kinds"
import type { Noun } from "@/lib/core/contracts/noun"
import { withChoice } from "@/lib/core/findings/rules/with-choice"
import { taskChecks, workChecks } from "./checks"
import { taskFacts } from "./facts"
import { taskFaults } from "./rules/dependencies"
import { taskTables } from "./tables"

export const tasks = {
  name: "tasks",
  tables: taskTables,
  faultsInFile: taskFaults,
  checks: [taskChecks, workChecks],
  facts: taskFacts,
  checkOrder: 80,
  mendPages: { tasks: { path: ({ ownerId }) => withChoice("tasks", "owner", ownerId) } },
  changes: [
    { kinds: AWAY, tables: "Task TaskHelper AreaLead", answeredBy: ["roles", "areas"] },
    { kinds: [...AWAY, "added", ...DETAILS, "seatLost"], answeredBy: ["cards"] },
    { kinds: ["moved"], answeredBy: ["deadlines"] },
    { kinds: [...AWAY, "removed"], namedBy: ["task_owner_away", "task_unassigned", "task_without_backup"] },
    { kinds: GONE, namedBy: ["out_of_office_on_list", "dead_on_list"] },
    { kinds: GONE, tables: "LastReminder", followedBy: "lib/session/tasks/store/daily-reminder.ts" },
    { kinds: ["moved", "lengthened"], tables: "Task", followedBy: "lib/core/meetings/store/keep-distance.ts" },
    { kinds: ["cancelled"], followedBy: "lib/session/tasks/rules/task.ts" },
    { kinds: DAYS, followedBy: "lib/core/events/store/lead-times.ts" },
    { kinds: ["relocated", "roomLost"], tables: "Task", namedBy: ["task_owner_busy"] },
    { kinds: ["agendaChanged", ...OF_FLEET], notConcerned: "A task names no item of an agenda, and no car." },
  ],
} satisfies Noun
