import { z } from "zod"
import type { Assembly } from "@/lib/core/events/rules/assembly"
import { idInput } from "@/lib/core/events/schema"
import { WORK_AREAS } from "@/lib/core/findings/schema/areas"
import { importAnswers } from "@/lib/core/imports/schema/preview"
import { FIELDS } from "@/lib/core/people/schema/fields"
import { reportFormat } from "@/lib/session/documents/schema/report"
import { MOST_LEAD_MINUTES, TASK_PROOFS, TASK_STAGES, TASK_STATUSES } from "./schema/choices"

/** NOTICE 会议通知, MATERIALS 材料分发, NAME_CARDS 桌牌摆放: the key tasks of every plenary. */
const TASK_KINDS = ["NOTICE", "MATERIALS", "NAME_CARDS", "OTHER"] as const
export type TaskKind = (typeof TASK_KINDS)[number]
export const KEY_TASK_KINDS = ["NOTICE", "MATERIALS", "NAME_CARDS"] as const satisfies readonly TaskKind[]
export type TaskStatus = (typeof TASK_STATUSES)[number]

/** An id, or none: "" from a form, or null. */
export const someId = z
  .string()
  .max(64)
  .nullable()
  .transform((id) => id || null)
const instant = z.iso
  .datetime({ offset: true })
  .transform((text) => new Date(text).toISOString())
  .nullable()

const basics = z.object({
  title: z.string().trim().min(1).max(200),
  standard: z.string().trim().max(1000),
  meetingId: someId,
  ownerId: someId,
  helperIds: z.array(idInput).max(50),
  dueAt: instant,
  priority: z.number().int().min(1).max(3),
})
const details = z.object({
  area: z.enum(WORK_AREAS),
  stage: z.enum(TASK_STAGES),
  proof: z.enum(TASK_PROOFS),
  /** B角, and 牵头领导. */
  backupId: someId,
  leaderId: someId,
  /** 前置任务. */
  afterIds: z.array(idInput).max(50),
  /** Work that takes a span of time begins here, and ends at its deadline. */
  startsAt: instant,
  /** Its place among tasks that are due at the same time. */
  position: z.number().int().min(0).max(1e6),
})

/** Working days before its meeting or the event, from which the deadline is counted; negative: after it. */
const leadDays = z.number().int().min(-400).max(400).nullable()
/**
 * Instead of `leadDays`: minutes before the start, after the start or after the end, as its stage says. Together with `leadDays`: the
 * minute of the day, and the days are calendar days.
 */
const leadMinutes = z.number().int().min(0).max(MOST_LEAD_MINUTES).nullable()

/** A task as rules see it, and as an event file holds it: only add to it, with defaults. Instants are ISO texts in UTC. */
export const taskRecord = z.object({
  ...basics.shape,
  ...details.shape,
  id: idInput,
  kind: z.enum(TASK_KINDS),
  leadDays,
  leadMinutes: leadMinutes.default(null),
  startsAt: instant.default(null),
  status: z.enum(TASK_STATUSES),
  result: z.string(),
  assignedAt: instant,
  acceptedAt: instant,
  doneAt: instant,
})
export type TaskRecord = z.output<typeof taskRecord>
export type CheckedTask = TaskRecord & { readonly needsAccepting: boolean }

/** With a lead time the deadline is counted, whatever `dueAt` says. */
const taskFields = { ...basics.shape, ...details.extend({ leadDays, leadMinutes }).partial().shape }
export const createTaskInput = z.object({
  eventId: idInput,
  kind: z.enum(TASK_KINDS).default("OTHER"),
  ...taskFields,
  /** The words of the task line from which `dueAt` was read. */
  dueWords: z.string().max(400).optional(),
  /** Used only if the owner is a new person. */
  ownerContact: z.object({ email: FIELDS.email.input, phone: FIELDS.phone.input }).optional(),
})
export type CreateTaskInput = z.output<typeof createTaskInput>

/** How the deadline of a new task was given, and when. `words` is "" for a date from the form. */
export const typedDue = z.object({ words: z.string(), at: z.iso.datetime() })
export type TypedDue = z.output<typeof typedDue>

export const updateTaskInput = z.object({
  eventId: idInput,
  taskId: idInput,
  revision: z.number().int(),
  ...taskFields,
})
export type UpdateTaskInput = z.output<typeof updateTaskInput>

const someTasks = z.object({ eventId: idInput, taskIds: z.array(idInput).min(1).max(2000) })
export const assignOwnerInput = someTasks.extend({ ownerId: someId })
export type AssignOwnerInput = z.output<typeof assignOwnerInput>

/** What is left empty stays as it is. */
export const editTasksInput = someTasks.extend({
  backupId: someId.default(null),
  leaderId: someId.default(null),
  area: z.enum(["", ...WORK_AREAS]).default(""),
  priority: z.enum(["", "1", "2", "3"]).default(""),
  /** Days by which deadlines move. */
  days: z.number().int().min(-365).max(365).default(0),
  remove: z.boolean().default(false),
})
/** Without `toId` each task goes to its backup. */
export const handOverInput = z.object({
  eventId: idInput,
  fromId: idInput,
  toId: someId,
  reason: z.string().trim().min(2).max(200),
})

export const taskInput = z.object({ eventId: idInput, taskId: idInput })
export type TaskInput = z.output<typeof taskInput>

/** `given`: the latest `assignedAt` that the page showed, in milliseconds. What was assigned or rewritten since is not answered. */
const asShown = { given: z.coerce.number().int().min(0).max(8e15).optional() }
export const answerTaskInput = taskInput.extend(asShown)
export type AnswerTaskInput = z.output<typeof answerTaskInput>
export const acceptAllInput = z.object({ eventId: idInput, ...asShown })

export const finishTaskInput = answerTaskInput.extend({
  result: z.string().trim().max(2000),
  file: z.file().optional(),
})
export type FinishTaskInput = z.output<typeof finishTaskInput>

export const templateInput = z.object({ eventId: idInput })
export type TemplateInput = z.output<typeof templateInput>
const templateName = z.string().trim().min(1).max(40)
/** Without `all`, only the essential tasks are added. */
export const applyTemplateInput = templateInput.extend({
  name: templateName,
  all: z.boolean().optional(),
  meetingId: someId.default(null),
})
/** Without a file the office's template of this name is removed. */
export const removeTemplateInput = templateInput.extend({ name: templateName })
export const templateFileInput = templateInput.extend({
  name: templateName.or(z.literal("")),
  file: z.instanceof(File),
  answers: importAnswers,
})

const areaLead = z.object({ area: z.enum(WORK_AREAS), ownerId: someId, backupId: someId, leaderId: someId })
export type AreaLeadRow = z.output<typeof areaLead>
export const areaLeadsInput = templateInput.extend({ leads: z.array(areaLead).max(WORK_AREAS.length) })

export const taskPaperInput = z.object({
  eventId: z.string(),
  paper: z.enum(["breakdown", "assignment", "notebook", "template"]),
  /** A participation id for one notebook, or the name of a template. */
  of: z.string().default(""),
  format: reportFormat,
})

export type TaskDto = TaskRecord & {
  assembly: Assembly
  eventId: string
  meetingTitle: string
  ownerName: string
  ownerGroup: string
  backupName: string
  leaderName: string
  helpers: readonly { id: string; name: string }[]
  files: readonly { id: string; name: string }[]
  doneBy: string
  needsAccepting: boolean
  revision: number
  /** Unfinished, but nobody has to do it: see `loadIdleTasks`. */
  isMoot?: boolean
}

/** Somebody who can be given a task. `id` is a participation id or an `unlistedId`. */
export const ownerChoice = z.object({
  id: z.string(),
  name: z.string(),
  unit: z.string(),
  post: z.string(),
  searchKey: z.string().optional(),
  /** Of an account: the only person of its name, whom a typed line means instead. */
  namesakeId: z.string().optional(),
  /** An account of this name will not list the task as its own. */
  outsideAccount: z.boolean().optional(),
  isSelf: z.boolean().optional(),
})
export type OwnerChoice = z.output<typeof ownerChoice>
