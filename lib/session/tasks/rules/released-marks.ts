import type { TaskRecord } from "../schema"
import { type Announcement, announcement, NOTHING_ANNOUNCED } from "../schema/announcement"
import { announcedOccasion, occasionColumns } from "./occasion"

// Releases up to 0.6 kept an announcement as marks: words separated by spaces, each with a time in milliseconds. Event files and
// waiting messages still hold them.

type Marks = Readonly<Record<string, number>>
type Task = Pick<TaskRecord, "ownerId" | "leaderId" | "assignedAt" | "dueAt">
type Helper = { readonly participationId: string; readonly announcedAt: string | null }

const instantOf = (time: number | string | undefined): string | null =>
  announcement.shape.announcedAt.safeParse(new Date(time ?? Number.NaN).toJSON()).data ?? null

/** The mark for each column that holds the time of a reminder. */
export function reminderMarks({ ownerId, leaderId, assignedAt, dueAt }: Task) {
  const given = `${ownerId} ${assignedAt}`
  return {
    dueSoonRemindedAt: `soon ${given} ${dueAt}`,
    unacceptedRemindedAt: `unaccepted ${given}`,
    overdueRemindedAt: `overdue ${given} ${dueAt}`,
    unacceptedEscalatedAt: `unaccepted ${given} ${leaderId}`,
    overdueEscalatedAt: `overdue ${given} ${dueAt} ${leaderId}`,
  }
}

export const readHelperMark = (participationId: string, marks: Marks): string | null =>
  instantOf(marks[`with ${participationId}`])

/** What the marks say of the task's present owner. Marks that cannot be read say nothing. */
export function readMarks(task: Task, marks: Marks): Announcement {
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

export function writeMarks(announced: Announcement, helpers: readonly Helper[]): Marks {
  const { announcedToId: ownerId, announcedAssignedAt: assignedAt, announcedDueAt: dueAt, announcedAt } = announced
  const reminders = reminderMarks({ ownerId, assignedAt, dueAt, leaderId: announced.escalatedToId })
  const occasion = announcedOccasion(announced)
  const marks: (readonly [string, string | null])[] = [
    [`due ${ownerId} ${assignedAt} ${announced.announcedCalledOff ? "off" : dueAt}`, announcedAt],
    [`for ${ownerId} ${occasion}`, occasion && (announcedAt ?? assignedAt)],
    [`redo ${ownerId} ${announced.formerRoomId}`, announced.formerDoneAt],
    [`moved ${ownerId} `, announced.movedAfterFinishAt],
    ...Object.entries(reminders).map(([name, mark]) => [mark, announced[name as keyof typeof reminders]] as const),
    ...helpers.map((helper) => [`with ${helper.participationId}`, helper.announcedAt] as const),
  ]
  return Object.fromEntries(marks.filter(([, at]) => at).map(([mark, at]) => [mark, Date.parse(`${at}`)]))
}
