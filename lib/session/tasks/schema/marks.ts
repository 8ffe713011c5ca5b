import { z } from "zod"
import { moment, perhaps } from "@/lib/kernel/tables/columns"

const instant = moment.schema.transform((text) => text && new Date(text).toISOString())
const someId = perhaps("").schema

/** What has happened to a task under its present owner. Each field is a column of the task. Instants are ISO texts in UTC. */
export const taskMarks = z.object({
  /** Null while the task waits to be sent. From then on, every change is told. */
  sentAt: instant,
  dueSoonRemindedAt: instant,
  unacceptedRemindedAt: instant,
  overdueRemindedAt: instant,
  unacceptedEscalatedAt: instant,
  overdueEscalatedAt: instant,
  /** Of a finished task: the start and room of the meeting for which its work stands. */
  doneForStart: instant,
  doneForRoomId: someId,
  /** Of a task that a move has reopened: the room in which it had been finished, and when. */
  formerRoomId: someId,
  formerDoneAt: instant,
  movedAfterFinishAt: instant,
})
export type TaskMarks = Readonly<z.output<typeof taskMarks>>

export const NO_MARKS: TaskMarks = taskMarks.parse({})
export const MARK_COLUMNS = taskMarks.keyof().options
