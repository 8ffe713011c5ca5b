import type { z } from "zod"
import type { TurnAction } from "@/components/core/undo/use-history"
import type { LeadGround } from "@/lib/core/events/rules/lead-time"
import type { Outcome } from "@/lib/kernel/outcome"
import type { taskDesk } from "@/lib/session/tasks/queries/tasks"
import type {
  assignOwnerAsk,
  createTaskAsk,
  editTasksAsk,
  finishTaskAsk,
  handOverAsk,
  taskAsk,
  templateAsk,
  updateTaskAsk,
} from "@/lib/session/tasks/schema"

type ServerAction<S extends z.ZodType, T = unknown> = (input: z.input<S>) => Promise<Outcome<T>>

/** What those who work on a task can do. */
export type WorkActions = {
  accept: ServerAction<typeof taskAsk>
  finish: ServerAction<typeof finishTaskAsk>
  reopen: ServerAction<typeof taskAsk>
}

/** The server actions of the task pages. */
type TaskActions = WorkActions & {
  create: ServerAction<typeof createTaskAsk>
  update: ServerAction<typeof updateTaskAsk>
  assign: ServerAction<typeof assignOwnerAsk>
  edit: ServerAction<typeof editTasksAsk>
  handOver: ServerAction<typeof handOverAsk>
  remove: ServerAction<typeof taskAsk>
  applyKeyTasks: ServerAction<typeof templateAsk, { added: number }>
  turn: TurnAction
}

/** What all parts of the page of tasks know. */
export type TaskScene = Awaited<ReturnType<typeof taskDesk>> & {
  eventId: string
  zone: string
  leadGround: LeadGround
  now: Date
  editable: boolean
  actions: TaskActions
}
