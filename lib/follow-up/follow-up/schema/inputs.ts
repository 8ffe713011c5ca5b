import { z } from "zod"
import { calendarDay, idInput } from "@/lib/core/events/schema"
import { TASK_FILE_LIMITS } from "@/lib/session/tasks/schema/choices"
import { counting, MOVE_KINDS, SOURCE_KINDS } from "./item"

export const ITEM_LIMITS = {
  title: 200,
  text: 4000,
  short: 300,
  name: 100,
  helpers: 30,
  checkPoints: 24,
  steps: 500,
} as const

const text = (most: number) => z.string().trim().max(most).default("")
const path = z
  .string()
  .max(200)
  .regex(/^(?:\/?\w[\w/?=&#.-]*)?$/)
  .default("")
const perhapsId = idInput.nullable().default(null)
/** An id that the sender makes up, so that what is sent twice is entered once. */
const ownId = z.string().regex(/^[\w-]{5,64}$/)
/** An ISO day, words such as 15个工作日 or 下周五, or a period with its starting day. */
const deadline = z.union([z.string().trim().max(60), counting])
export type WrittenDue = z.output<typeof deadline>

/** A unit by its name, or a person. `due`: the day by which their opinion is due. */
const helper = z.object({
  unit: text(ITEM_LIMITS.name),
  personId: perhapsId,
  due: calendarDay.nullable().default(null),
})
const checkPoint = z.object({ day: calendarDay, text: text(ITEM_LIMITS.title) })

/** What can be changed of an item without a step. */
const itemDetails = z.object({
  title: z.string().trim().min(1).max(ITEM_LIMITS.title),
  demand: text(ITEM_LIMITS.text),
  sourceKind: z.enum(SOURCE_KINDS),
  /** 主任会议纪要第2期 */
  sourceText: text(ITEM_LIMITS.short),
  /** Whoever asked: a person of the directory, or else a name. */
  askerId: perhapsId,
  askerName: text(ITEM_LIMITS.name),
  /** An account. */
  supervisorId: idInput,
  helpers: z.array(helper).max(ITEM_LIMITS.helpers).default([]),
  checkPoints: z.array(checkPoint).max(ITEM_LIMITS.checkPoints).default([]),
})
export type ItemDetails = z.output<typeof itemDetails>

/** The responsible unit by its name, which is entered if it is new, and its person. Without a unit it is the person's own. */
const responsible = { unit: text(ITEM_LIMITS.name), ownerId: perhapsId, ownerName: text(ITEM_LIMITS.name) }

/** 立项. Without `handedOn` it is handed over today. A period is counted from that day. */
export const itemInput = itemDetails.extend({
  ...responsible,
  id: ownId.optional(),
  handedOn: calendarDay.optional(),
  deadline,
})

/** What the form adds: the visit or the meeting that the item comes from. */
export const typedItemInput = itemInput.extend({ visitId: text(64), meetingId: text(64) })

/** What a noun that opens an item adds. The columns of FollowUpItem say what each means. */
export const itemDraft = itemInput.extend({
  sourceId: text(64),
  sourcePath: path,
  answerPath: path,
  linkPath: path,
  ledgerNumber: text(60),
})
export type ItemDraft = z.input<typeof itemDraft>

/**
 * One step. Which members it needs depends on its kind:
 *
 * | kind | needs | may have |
 * |---|---|---|
 * | accept | `ownerName`, while the item has no owner | |
 * | progress | `text`, and `files` or `evidence` | |
 * | assist | `text`, `helperId` | `files`, `evidence` |
 * | askExtension | `text`, `deadline` | |
 * | extend | `text` and `deadline`, unless they were asked for | `approver`, else it is the sender |
 * | done | `text`, `reply` | `files`, `evidence` |
 * | close | | `text`, and as `deadline` the day to look again |
 * | handOver | `unit` or `ownerId` | `text`, `ownerName` |
 * | reopen | `text` | `deadline` |
 * | declineExtension, sendBack, lookAgain, withdraw | `text` | |
 * | urge | | `text` |
 *
 * `day`: when it happened, if not today. A period in words is counted from that day, but for an extension from the present deadline.
 */
export const move = z.object({
  ...responsible,
  kind: z.enum(MOVE_KINDS),
  stepId: ownId.optional(),
  day: calendarDay.optional(),
  text: text(ITEM_LIMITS.text),
  evidence: text(ITEM_LIMITS.short),
  reply: text(ITEM_LIMITS.text),
  approver: text(ITEM_LIMITS.name),
  deadline: deadline.default(""),
  helperId: perhapsId,
})
export type Move = z.output<typeof move>
export type MoveDraft = z.input<typeof move>

const files = z.array(z.file()).max(TASK_FILE_LIMITS.most).default([])

export const oneItemInput = z.object({ itemId: idInput })
/** `seen`: how many steps the sender has seen. With it, a decision about an item that has moved on since is refused. */
export const moveInput = move.extend({ itemId: idInput, files, seen: z.int().min(0).max(ITEM_LIMITS.steps).optional() })
export type MoveInput = z.output<typeof moveInput>

/** `deadline` and `handedOn` correct a slip, and are "" otherwise. */
export const changeItemInput = itemDetails.extend({
  itemId: idInput,
  revision: z.int().min(0).max(1e9),
  deadline: text(60),
  handedOn: z.union([z.literal(""), calendarDay]).default(""),
})

export const oneStepInput = z.object({ stepId: idInput })
export const correctStepInput = move
  .pick({ text: true, evidence: true, reply: true, approver: true })
  .extend({ stepId: idInput, files, dropFileIds: z.array(idInput).max(TASK_FILE_LIMITS.most).default([]) })
