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
} satisfies Noun
