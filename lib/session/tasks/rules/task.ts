import { type Assembly, assemblyOf, traitsOf, usualEventType } from "@/lib/core/events/rules/assembly"
import type { EventHead } from "@/lib/core/events/schema"
import type { Locale } from "@/lib/kernel/locale"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { dayAndTime, type Zone } from "@/lib/kernel/zoned"
import type { AreaLeadRow, TaskKind, TaskRecord } from "../schema"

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

/** Only in a secretariat does an owner accept a task before doing it. */
export const tasksNeedAccepting = (assembly?: Assembly): boolean => traitsOf(assembly).hasSecretariat

/** The message key of a status. */
export const statusKey = (
  status: TaskRecord["status"],
  assembly?: Assembly,
): `statuses.${TaskRecord["status"]}` | "toDo" =>
  status === "OPEN" && !tasksNeedAccepting(assembly) ? "toDo" : `statuses.${status}`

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
export const isUnaccepted = ({ status, ownerId, assignedAt }: TaskRecord, today: Date, assembly?: Assembly): boolean =>
  tasksNeedAccepting(assembly) &&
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

/** "1月12日 周二 17:30"; "" without a deadline. */
export const dueText = ({ dueAt }: Pick<TaskRecord, "dueAt">, zone: Zone, locale: Locale): string =>
  dueAt ? dayAndTime(new Date(dueAt), zone, locale) : ""
