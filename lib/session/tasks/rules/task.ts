import { type Assembly, assemblyOf, traitsOf, usualEventType } from "@/lib/core/events/rules/assembly"
import type { EventHead } from "@/lib/core/events/schema"
import type { Locale } from "@/lib/kernel/locale"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { dayAfter } from "@/lib/kernel/when/days"
import { dayAndTime, dayOf, instantOf, periodLabel, type Zone } from "@/lib/kernel/zoned"
import type { AreaLeadRow, TaskDto, TaskKind, TaskRecord } from "../schema"

type People = Pick<TaskRecord, "ownerId" | "backupId" | "helperIds">

/** Owner, backup and helpers, by participation id. */
export const workersOf = ({ ownerId, backupId, helperIds }: People): string[] =>
  [ownerId, backupId, ...helperIds].filter((id) => id !== null)
export const worksOn = (task: People, participationId: string): boolean => workersOf(task).includes(participationId)
export const peopleOfTask = (task: TaskRecord): string[] => [
  ...workersOf(task),
  ...(task.leaderId ? [task.leaderId] : []),
]

export const peopleOfLead = ({ ownerId, backupId, leaderId }: AreaLeadRow): (string | null)[] => [
  ownerId,
  backupId,
  leaderId,
]

/** True for an unfinished task of a cancelled meeting. Nobody has to do it until the meeting is restored. */
export const isCalledOff = (
  { status }: Pick<TaskRecord, "status">,
  meeting: { readonly cancelled: boolean } | undefined,
): boolean => status !== "DONE" && meeting?.cancelled === true

/** True for an unfinished task that was to be done before or during a meeting that has closed. Nobody is chased for it any more. */
export const hasLapsed = (
  { status, stage, meetingId }: { status: string; stage: string; meetingId: string | null },
  closedIds: readonly string[],
): boolean => status !== "DONE" && stage !== "after" && closedIds.includes(meetingId ?? "")

/** True if this worker finished the task, and it would still have to be done if they took that back. */
export function mayTakeBack(
  task: { status: string; stage: string; meetingId: string | null; doneBy: string },
  workerName: string,
  meetings: { readonly cancelled: boolean; readonly closedIds: readonly string[] },
): boolean {
  const reopened = { ...task, status: "OPEN" } as const
  const isNeeded = !isCalledOff(reopened, meetings) && !hasLapsed(reopened, meetings.closedIds)
  return task.status === "DONE" && task.doneBy === workerName && isNeeded
}

export const KEY_TASK_AREAS = {
  NOTICE: "notice",
  MATERIALS: "materials",
  NAME_CARDS: "cards",
  OTHER: "logistics",
} as const

/** The kind of event whose rules its tasks follow. The office's own tasks follow its usual events. */
export const taskAssembly = (event: Pick<EventHead, "kind" | "settings">): Assembly =>
  event.kind === "office" ? usualEventType() : assemblyOf(event)

/** The proof of a template's row that names none. A secretariat reports in writing against the row's standard. */
export const usualProof = (assembly?: Assembly): TaskRecord["proof"] =>
  traitsOf(assembly).hasSecretariat ? "words" : "tick"

/** The message key of a status. A task that nobody has to accept is simply to do. */
export const statusKey = ({
  status,
  needsAccepting,
}: Pick<TaskDto, "status" | "needsAccepting">): `statuses.${TaskRecord["status"]}` | "toDo" =>
  status === "OPEN" && !needsAccepting ? "toDo" : `statuses.${status}`

/** A task that nobody has yet. */
export const blankTask = (id: string, kind: TaskKind = "OTHER"): TaskRecord => ({
  id,
  kind,
  area: KEY_TASK_AREAS[kind],
  title: "",
  standard: "",
  meetingId: null,
  stage: "before",
  proof: "tick",
  ownerId: null,
  backupId: null,
  leaderId: null,
  helperIds: [],
  afterIds: [],
  startsAt: null,
  dueAt: null,
  leadDays: null,
  leadMinutes: null,
  priority: 2,
  position: 0,
  status: "OPEN",
  result: "",
  assignedAt: null,
  acceptedAt: null,
  doneAt: null,
})

type Times = Pick<TaskRecord, "startsAt" | "dueAt">

/** The times of a task whose deadline moves. Its start keeps its distance. */
export function movedTimes({ startsAt, dueAt }: Times, to: string | null): Times {
  const start = startsAt && dueAt && to ? Date.parse(to) - Date.parse(dueAt) + Date.parse(startsAt) : null
  return { startsAt: start === null ? null : new Date(start).toISOString(), dueAt: to }
}

/** Milliseconds that work may last if it begins on the day before its deadline. */
const LONGEST_NIGHT = 16 * 3_600_000

/** The start that a time of day means: on the day of the deadline, or on the evening before. */
export function startBefore(due: Date, time: string, zone: Zone): Date | null {
  const day = dayOf(due, zone)
  const [eve, sameDay = null] = [dayAfter(day, -1), day].map((each) => instantOf(each, time, zone))
  return eve && due.getTime() - eve.getTime() <= LONGEST_NIGHT ? eve : sameDay
}

/**
 * A task after a change; undefined fields stay. A new owner has to accept it, and is neither backup nor helper. A deadline set by
 * hand has no lead time any more, unless the change gives one.
 */
export function changedTask(task: TaskRecord, change: Partial<TaskRecord>, now: Date): TaskRecord {
  const next: TaskRecord = {
    ...task,
    ...Object.fromEntries(Object.entries(change).filter(([, value]) => value !== undefined)),
  }
  if (next.ownerId !== task.ownerId && task.status !== "DONE")
    Object.assign(next, { status: "OPEN", acceptedAt: null, assignedAt: next.ownerId && now.toISOString() })
  const byHand = next.dueAt !== task.dueAt || next.meetingId !== task.meetingId || next.stage !== task.stage
  const { leadDays = null, leadMinutes = null } = change
  if (byHand || change.leadDays !== undefined || change.leadMinutes !== undefined)
    Object.assign(next, { leadDays, leadMinutes })
  if (change.startsAt === undefined) Object.assign(next, movedTimes(task, next.dueAt))
  if (next.backupId === next.ownerId) next.backupId = null
  return { ...next, helperIds: [...new Set(next.helperIds)].filter((id) => id !== next.ownerId).sort() }
}

/** A task with the people of its area in the places that are empty. */
export function withAreaLead(task: TaskRecord, leads: readonly AreaLeadRow[], now: Date): TaskRecord {
  const lead = leads.find(({ area }) => area === task.area)
  if (!lead || task.status === "DONE") return task
  const ownerId = task.ownerId ?? lead.ownerId
  return changedTask(
    task,
    {
      ownerId,
      backupId: task.backupId ?? (lead.backupId === ownerId ? lead.ownerId : lead.backupId),
      leaderId: task.leaderId ?? lead.leaderId,
    },
    now,
  )
}

/** 即交即办: true when the day on which it was given has passed and the owner has not accepted it. */
export const isUnaccepted = (
  {
    status,
    ownerId,
    assignedAt,
    needsAccepting,
  }: Pick<TaskDto, "status" | "ownerId" | "assignedAt" | "needsAccepting">,
  today: Date,
): boolean =>
  needsAccepting &&
  status === "OPEN" &&
  ownerId !== null &&
  assignedAt !== null &&
  Date.parse(assignedAt) < today.getTime()

/** What a task adds to its owner's day: 3 when urgent, 1 when it can wait. */
export const taskWeight = ({ priority }: Pick<TaskRecord, "priority">): number => 4 - priority

/** Whether what is handed in is what the task asks for. Refuses result_needs_words, result_needs_number, result_needs_photo. */
export function checkResult(proof: string, result: string, hasPhoto: boolean): Outcome<null> {
  if (proof === "words" && result === "") return refuse({ code: "result_needs_words" })
  if (proof === "number" && !/[\d０-９]/.test(result)) return refuse({ code: "result_needs_number" })
  return proof === "photo" && !hasPhoto ? refuse({ code: "result_needs_photo" }) : accept(null)
}

/** The type of a picture by its first bytes; null for any other file, which browsers must not show. */
export function pictureType(bytes: Uint8Array): string | null {
  const head = String.fromCharCode(...bytes.subarray(0, 12))
  if (head.startsWith("\xff\xd8\xff")) return "image/jpeg"
  return head.startsWith("\x89PNG")
    ? "image/png"
    : head.startsWith("RIFF") && head.endsWith("WEBP")
      ? "image/webp"
      : null
}

/** "1月12日 周二 17:30", or with a start "1月12日 周二 07:30–10:00"; "" without a deadline. */
export function dueText(
  { startsAt, dueAt }: Pick<Times, "dueAt"> & Partial<Times>,
  zone: Zone,
  locale: Locale,
): string {
  if (!dueAt) return ""
  const end = new Date(dueAt)
  return startsAt ? periodLabel(new Date(startsAt), end, zone, locale) : dayAndTime(end, zone, locale)
}

/** For the forms of a page that shows these tasks: see `answerTaskInput`. */
export const latestAssignment = (tasks: readonly Pick<TaskRecord, "assignedAt">[]): number =>
  Math.max(0, ...tasks.map(({ assignedAt }) => (assignedAt ? Date.parse(assignedAt) : 0)))
