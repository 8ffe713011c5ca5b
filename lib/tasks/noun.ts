import { withChoice } from "@/lib/findings/rules/with-choice"
import type { Noun } from "@/lib/nouns/schema"
import { taskChecks, workChecks } from "./checks"
import { taskFacts } from "./facts"
import { taskTables } from "./tables"

export const tasks = {
  name: "tasks",
  tables: taskTables,
  personalCopy: () => import("./queries/personal-copy"),
  checks: [taskChecks, workChecks],
  facts: taskFacts,
  checkOrder: 80,
  mendPages: { tasks: { path: ({ ownerId }) => withChoice("tasks", "owner", ownerId) } },
  jobs: () => import("./store/jobs"),
  undo: { area: "tasks", load: () => import("./store/turn") },
  waiting: () => import("./queries/waiting"),
  meetingState: () => import("./queries/meeting-state"),
  personLines: () => import("./queries/person-lines"),
  onChange: () => import("./store/on-change"),
  archive: () => import("./store/archive"),
} satisfies Noun
