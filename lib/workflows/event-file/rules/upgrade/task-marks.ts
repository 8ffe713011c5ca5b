import { z } from "zod"
import { moment, perhaps } from "@/lib/kernel/tables/columns"
import type { AnyRows } from "@/lib/kernel/tables/table"
import type { EventFile } from "../../schema/file"

// Releases up to 0.5 kept an announcement as marks: words separated by spaces, each with a time in milliseconds.

const writtenMarks = z.record(z.string(), z.number()).catch({})
type Marks = z.output<typeof writtenMarks>
type TaskRow = EventFile["tables"]["Task"][number]

const instantOf = (time: number | string | undefined): string | null =>
  moment.schema.safeParse(new Date(time ?? Number.NaN).toJSON()).data ?? null
const idOf = (text: string | undefined): string | null => perhaps("").schema.safeParse(text).data ?? null

/** An occasion is "event DAY", or a meeting's id with its start in seconds and its room, either of which may be missing. */
function readOccasion(occasion: string): Partial<TaskRow> {
  const [first, ...rest] = occasion.split(" ")
  if (first === "event") return { announcedFirstDay: z.iso.date().safeParse(rest[0]).data ?? null }
  const seconds = rest.find((part) => /^\d+$/.test(part))
  return {
    announcedMeetingId: idOf(first),
    announcedMeetingStart: instantOf(Number(seconds) * 1000),
    announcedRoomId: idOf(rest.find((part) => part !== seconds)),
  }
}

/** What the marks say of the task's present owner. Marks that cannot be read say nothing. */
function readMarks(task: TaskRow, marks: Marks): Partial<TaskRow> {
  const { ownerId, assignedAt, leaderId } = task
  const latest = (prefix: string): { rest: string; at: string | null } | undefined => {
    const [found] = Object.entries(marks)
      .filter(([mark]) => mark.startsWith(prefix))
      .sort((a, b) => b[1] - a[1])
    return found && { rest: found[0].slice(prefix.length), at: instantOf(found[1]) }
  }
  const given = `${ownerId} ${assignedAt}`
  const deadline = latest(`due ${given} `)
  const occasion = latest(`for ${ownerId} `)
  const redo = latest(`redo ${ownerId} `)
  if (!ownerId || !(deadline ?? occasion)) return {}
  const dueAt = deadline?.rest === "off" ? task.dueAt : instantOf(deadline?.rest)
  return {
    ...readOccasion(occasion?.rest ?? ""),
    announcedToId: ownerId,
    announcedAssignedAt: assignedAt,
    announcedAt: deadline?.at ?? null,
    announcedDueAt: dueAt,
    announcedCalledOff: deadline?.rest === "off",
    dueSoonRemindedAt: instantOf(marks[`soon ${given} ${dueAt}`]),
    unacceptedRemindedAt: instantOf(marks[`unaccepted ${given}`]),
    overdueRemindedAt: instantOf(marks[`overdue ${given} ${dueAt}`]),
    escalatedToId: leaderId,
    unacceptedEscalatedAt: instantOf(marks[`unaccepted ${given} ${leaderId}`]),
    overdueEscalatedAt: instantOf(marks[`overdue ${given} ${dueAt} ${leaderId}`]),
    formerRoomId: idOf(redo?.rest),
    formerDoneAt: redo?.at ?? null,
    movedAfterFinishAt: latest(`moved ${ownerId} `)?.at ?? null,
  }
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
