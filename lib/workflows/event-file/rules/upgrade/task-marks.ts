import { z } from "zod"
import type { AnyRows } from "@/lib/kernel/tables/table"
import { occasionColumns } from "@/lib/session/tasks/rules/occasion"
import type { TaskRecord } from "@/lib/session/tasks/schema"
import { type Announcement, announcement, NOTHING_ANNOUNCED } from "@/lib/session/tasks/schema/announcement"
import type { EventFile } from "../../schema/file"

// Releases up to 0.5 kept an announcement as marks: words separated by spaces, each with a time in milliseconds.

const writtenMarks = z.record(z.string(), z.number()).catch({})
type Marks = z.output<typeof writtenMarks>
type Task = Pick<TaskRecord, "ownerId" | "leaderId" | "assignedAt" | "dueAt">

const instantOf = (time: number | string | undefined): string | null =>
  announcement.shape.announcedAt.safeParse(new Date(time ?? Number.NaN).toJSON()).data ?? null

/** The mark for each column that holds the time of a reminder. */
function reminderMarks({ ownerId, leaderId, assignedAt, dueAt }: Task) {
  const given = `${ownerId} ${assignedAt}`
  return {
    dueSoonRemindedAt: `soon ${given} ${dueAt}`,
    unacceptedRemindedAt: `unaccepted ${given}`,
    overdueRemindedAt: `overdue ${given} ${dueAt}`,
    unacceptedEscalatedAt: `unaccepted ${given} ${leaderId}`,
    overdueEscalatedAt: `overdue ${given} ${dueAt} ${leaderId}`,
  }
}

/** What the marks say of the task's present owner. Marks that cannot be read say nothing. */
function readMarks(task: Task, marks: Marks): Announcement {
  const { ownerId, assignedAt, leaderId } = task
  const latest = (prefix: string): { rest: string; at: string | null } | undefined => {
    const [found] = Object.entries(marks)
      .filter(([mark]) => mark.startsWith(prefix))
      .sort((a, b) => b[1] - a[1])
    return found && { rest: found[0].slice(prefix.length), at: instantOf(found[1]) }
  }
  const deadline = latest(`due ${ownerId} ${assignedAt} `)
  const occasion = latest(`for ${ownerId} `)
  const redo = latest(`redo ${ownerId} `)
  if (!ownerId || !(deadline ?? occasion)) return NOTHING_ANNOUNCED
  const dueAt = deadline?.rest === "off" ? task.dueAt : instantOf(deadline?.rest)
  const reminders = Object.entries(reminderMarks({ ...task, dueAt })).map(([name, mark]) => [
    name,
    instantOf(marks[mark]),
  ])
  const read = announcement.safeParse({
    ...Object.fromEntries(reminders),
    ...occasionColumns(occasion?.rest ?? ""),
    announcedToId: ownerId,
    announcedAssignedAt: assignedAt,
    announcedAt: deadline?.at,
    announcedDueAt: dueAt,
    announcedCalledOff: deadline?.rest === "off",
    escalatedToId: leaderId,
    formerRoomId: redo?.rest,
    formerDoneAt: redo?.at,
    movedAfterFinishAt: latest(`moved ${ownerId} `)?.at,
  })
  return read.data ?? NOTHING_ANNOUNCED
}

/** Turns the marks in a task's `told` into its columns, as the database's upgrade does. */
export function withAnnouncementColumns(file: EventFile, written: AnyRows): EventFile {
  const { tables } = file
  const marks = new Map(
    tables.Task.flatMap(({ id }, at) => {
      const row = written.Task?.[at] ?? {}
      return "needsAccepting" in row ? [] : [[id, writtenMarks.parse(row.told)] as const]
    }),
  )
  const needsAccepting = Object(tables.Event[0]?.settings).eventType !== "ordinary"
  const Task = tables.Task.map((task) => {
    const own = marks.get(task.id)
    return own ? { ...task, ...readMarks(task, own), needsAccepting } : task
  })
  const TaskHelper = tables.TaskHelper.map((helper) => ({
    ...helper,
    announcedAt: helper.announcedAt ?? instantOf(marks.get(helper.taskId)?.[`with ${helper.participationId}`]),
  }))
  return { ...file, tables: { ...tables, Task, TaskHelper } }
}
