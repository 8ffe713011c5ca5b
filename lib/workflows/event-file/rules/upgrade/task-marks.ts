import { z } from "zod"
import { moment, perhaps } from "@/lib/kernel/tables/columns"
import type { AnyRow, AnyRows } from "@/lib/kernel/tables/table"
import type { EventFile } from "../../schema/file"

// Releases up to 0.5 kept what a task's owner was told as marks: words separated by spaces, each with a time in milliseconds.
// Release 0.6 kept it in fields that begin with "announced".

const writtenMarks = z.record(z.string(), z.number()).catch({})
type Marks = z.output<typeof writtenMarks>
type TaskRow = EventFile["tables"]["Task"][number]

const instantOf = (time: number | string | undefined): string | null =>
  moment.schema.safeParse(new Date(time ?? Number.NaN).toJSON()).data ?? null
const idOf = (text: unknown): string | null => perhaps("").schema.safeParse(text).data ?? null

/** An occasion is "event DAY", or a meeting's id with its start in seconds and its room, either of which may be missing. */
function readOccasion(occasion: string): Partial<TaskRow> {
  const [first, ...rest] = occasion.split(" ")
  const seconds = rest.find((part) => /^\d+$/.test(part))
  const doneForRoomId = idOf(rest.find((part) => part !== seconds))
  return first === "event" ? {} : { doneForStart: instantOf(Number(seconds) * 1000), doneForRoomId }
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
    ...(task.status === "DONE" && readOccasion(occasion?.rest ?? "")),
    sentAt: deadline?.at ?? null,
    dueSoonRemindedAt: instantOf(marks[`soon ${given} ${dueAt}`]),
    unacceptedRemindedAt: instantOf(marks[`unaccepted ${given}`]),
    overdueRemindedAt: instantOf(marks[`overdue ${given} ${dueAt}`]),
    unacceptedEscalatedAt: instantOf(marks[`unaccepted ${given} ${leaderId}`]),
    overdueEscalatedAt: instantOf(marks[`overdue ${given} ${dueAt} ${leaderId}`]),
    formerRoomId: idOf(redo?.rest),
    formerDoneAt: redo?.at ?? null,
    movedAfterFinishAt: latest(`moved ${ownerId} `)?.at ?? null,
  }
}

/** What the fields of 0.6 say of the task's present owner, assignment and leading official. */
function readAnnounced(task: TaskRow, row: AnyRow): Partial<TaskRow> {
  const hasNewOwner = row.announcedToId !== task.ownerId
  const at = (name: string): string | null => instantOf(String(row[name]))
  const isGivenAnew = hasNewOwner || at("announcedAssignedAt") !== at("assignedAt")
  const isFinished =
    !hasNewOwner && task.status === "DONE" && (task.meetingId ?? row.announcedMeetingId) === row.announcedMeetingId
  return {
    sentAt: at("announcedAt"),
    ...(isGivenAnew && { sentAt: null, dueSoonRemindedAt: null, unacceptedRemindedAt: null, overdueRemindedAt: null }),
    ...((isGivenAnew || row.escalatedToId !== task.leaderId) && {
      unacceptedEscalatedAt: null,
      overdueEscalatedAt: null,
    }),
    ...(hasNewOwner && { formerRoomId: null, formerDoneAt: null, movedAfterFinishAt: null }),
    ...(isFinished && { doneForStart: at("announcedMeetingStart"), doneForRoomId: idOf(row.announcedRoomId) }),
  }
}

/** Gives each task the marks that the database's upgrade gives. */
export function withTaskMarks(file: EventFile, written: AnyRows): EventFile {
  const { tables } = file
  const needsAccepting = Object(tables.Event[0]?.settings).eventType !== "ordinary"
  const Task = tables.Task.map((task, at) => {
    const row = written.Task?.[at] ?? {}
    if ("announcedToId" in row) return { ...task, ...readAnnounced(task, row) }
    return "needsAccepting" in row
      ? task
      : { ...task, ...readMarks(task, writtenMarks.parse(row.told)), needsAccepting }
  })
  return { ...file, tables: { ...tables, Task } }
}
