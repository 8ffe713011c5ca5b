import { z } from "zod"
import { calendarDay } from "@/lib/core/events/schema"
import { reportFormat } from "@/lib/session/documents/schema/report"
import { scanInput } from "@/lib/session/letters/schema/scan"
import { RATINGS, REPLY_CLASSES, REPLY_LIMITS, REQUEST_KINDS } from "./kinds"

const id = z
  .string()
  .max(64)
  .regex(/^[\w-]{5,64}$/)
/** The stores hold a text against its limit, so that the refusal can say by how much it is too long. */
const typed = z
  .string()
  .max(10 * REPLY_LIMITS.text)
  .transform((text) => text.replace(/\r\n?/g, "\n").trim())
  .default("")
const line = z.string().trim().max(REPLY_LIMITS.line).default("")
const anyDay = calendarDay.or(z.literal("")).default("")
/** As a script sends a box, or a plain form. */
const tick = z.union([z.boolean(), z.literal("on").transform(() => true)]).default(false)
const year = z.coerce.number().int().min(1979).max(2100)
/** Of the row that is corrected; none for a new one. */
const revision = z.coerce.number().int().min(0).max(1e9).optional()

/**
 * `unit`: the name under which the form was opened. `day` counts only when the desk enters something from paper.
 * `numbers`: the 文号 of the letters of merged items, by their assignments. `withoutOpinions`: a lead unit does not wait for those that are missing.
 */
export const replyInput = z.object({
  assignmentId: id,
  replyId: id,
  revision,
  unit: z.string().max(200).default(""),
  replyClass: z.enum([...REPLY_CLASSES, ""]).default(""),
  text: typed,
  number: line,
  numbers: z.record(id, line).default({}),
  withoutOpinions: tick,
  signedBy: line,
  contact: line,
  promise: typed,
  promisedBy: anyDay,
  day: anyDay,
})
export type ReplyInput = z.output<typeof replyInput>

/** `rowId`: a reply, a report, a request or a promise of this assignment. */
export const rowInput = z.object({ assignmentId: id, rowId: id })
export type RowInput = z.output<typeof rowInput>

/** `revision`: that of the reply or report which was read. */
export const ratingInput = rowInput.extend({
  revision,
  attitude: z.enum(RATINGS).optional(),
  result: z.enum(RATINGS),
  reason: typed,
  day: anyDay,
})
export type RatingInput = z.output<typeof ratingInput>

export const requestInput = rowInput.extend({ kind: z.enum(REQUEST_KINDS), reason: typed, proposedUnit: line })
export const decisionInput = rowInput.extend({
  granted: z.boolean(),
  remark: typed,
  unit: line,
  addsUnit: z.boolean().default(false),
})

/** `alsoFor`: by their ids, the different promises to merged items that get a new report too. */
export const reportInput = rowInput.extend({
  promiseId: id,
  alsoFor: z.record(id, tick).default({}),
  revision,
  progress: z.enum(["underWay", "kept"]),
  text: typed,
  day: anyDay,
})
export const carryInput = rowInput.extend({ year, dueOn: calendarDay, reason: typed })

/** Without a leader the item is no key suggestion. */
export const keyInput = z.object({ assignmentId: id, leaderIds: z.array(id).max(1) })

/** `rowId`: the follow-up item of the part, or of one of its promises. `stepId`: what is sent twice is entered once. */
export const chaseInput = rowInput.extend({
  kind: z.enum(["urge", "extend", "declineExtension"]),
  stepId: id,
  reason: typed,
  dueOn: anyDay,
})
export const partInput = z.object({ assignmentId: id })
export const supervisorInput = partInput.extend({ supervisorId: id })
/** `unrated`: the reply or report that is known to lack its rating. */
export const closeInput = partInput.extend({ unrated: id.or(z.literal("")).default("") })

export const HANDLING_VIEWS = ["all", "requests", "open", "overdue", "again", "toRate", "toClose", "key"] as const
export type HandlingViewName = (typeof HANDLING_VIEWS)[number]

/** What the address of a list asks for. */
export const handlingView = z.object({
  year: year.optional().catch(undefined),
  view: z.enum(HANDLING_VIEWS).catch("all"),
  q: z.string().trim().max(60).catch(""),
  page: z.coerce.number().int().min(1).catch(1),
})
export type HandlingView = z.output<typeof handlingView>

export const yearInput = z.object({ year })
export const letterInput = z.object({ reply: id, format: z.enum(["pdf", "text", "docx"]).default("pdf") })
/** `alone`: the file is not that of merged items too. */
export const replyScanInput = scanInput.extend({ assignmentId: id, alone: tick.optional() })
export type ReplyScanInput = z.output<typeof replyScanInput>
export const yearPaperInput = z.object({ paper: z.enum(["ledger", "promises", "report"]), year, format: reportFormat })
