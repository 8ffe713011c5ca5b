import type { z } from "zod"
import type { TurnAction } from "@/components/core/undo/use-history"
import type { Assembly } from "@/lib/core/events/rules/assembly"
import type { LeadContext } from "@/lib/core/events/rules/lead-time"
import type { Editing } from "@/lib/kernel/editing"
import type { Outcome } from "@/lib/kernel/outcome"
import type { taskPageData } from "@/lib/session/tasks/queries/tasks"
import type {
  assignOwnerInput,
  createTaskInput,
  editTasksInput,
  finishTaskInput,
  handOverInput,
  taskInput,
  templateInput,
  updateTaskInput,
} from "@/lib/session/tasks/schema"

type ServerAction<S extends z.ZodType, T = unknown> = (input: z.input<S>, editing?: Editing) => Promise<Outcome<T>>

/** What those who work on a task can do. */
export type WorkActions = {
  accept: ServerAction<typeof taskInput>
  finish: ServerAction<typeof finishTaskInput>
  reopen: ServerAction<typeof taskInput>
}

/** The server actions of the task pages. */
type TaskActions = WorkActions & {
  create: ServerAction<typeof createTaskInput>
  update: ServerAction<typeof updateTaskInput>
  assign: ServerAction<typeof assignOwnerInput>
  edit: ServerAction<typeof editTasksInput>
  handOver: ServerAction<typeof handOverInput>
  remove: ServerAction<typeof taskInput>
  applyKeyTasks: ServerAction<typeof templateInput, { added: number }>
  turn: TurnAction
}

/** What all parts of the page of tasks know. */
export type TaskScene = Awaited<ReturnType<typeof taskPageData>> & {
  eventId: string
  assembly: Assembly
  zone: string
  leadGround: LeadContext
  now: Date
  editable: boolean
  actions: TaskActions
}
