import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"
import { KEPT_LIMITS } from "@/lib/core/imports/schema/kept"
import { importAnswers } from "@/lib/core/imports/schema/preview"
import type { Participant } from "@/lib/core/people/schema"
import type { Standing } from "@/lib/core/presence/rules/answer"
import { answerFields } from "@/lib/core/presence/schema"
import { reportFormat } from "@/lib/session/documents/schema/report"
import { someId } from "@/lib/session/tasks/schema"

const words = (most: number) => z.string().trim().max(most).default("")
const upTo = (most: number) =>
  z
    .union([
      z.number(),
      z
        .string()
        .trim()
        .regex(/^\d{0,2}$/)
        .transform(Number),
    ])
    .pipe(z.int().min(0).max(most))
    .default(0)

export const MOST_COUNTED = { nights: 60, companions: 9, helpers: 9, drivers: 9 } as const
/** The unit has written that no bed is needed. Stored replies have the number 0 where it has written nothing. */
export const NO_NIGHTS = "0"

/** What a unit says of one person. It is stored: only add to it, with defaults. */
export const unitReply = answerFields.extend({
  arrival: words(40),
  plate: words(20),
  /** Nights of lodging. `nightsAsked` reads them. */
  nights: z
    .union([
      z
        .string()
        .trim()
        .regex(/^00?$/)
        .transform((): typeof NO_NIGHTS => NO_NIGHTS),
      upTo(MOST_COUNTED.nights),
    ])
    .default(0),
  diet: z.enum(["", "halal", "vegetarian"]).default(""),
  wheelchair: z.coerce.boolean().default(false),
  /** How many come along. */
  companions: upTo(MOST_COUNTED.companions),
  helpers: upTo(MOST_COUNTED.helpers),
  drivers: upTo(MOST_COUNTED.drivers),
  remark: words(200),
})
export type UnitReply = z.output<typeof unitReply>
export const REPLY_FIELDS = unitReply.keyof().options
export const COUNTED_FIELDS = ["nights", "companions", "helpers", "drivers"] as const

export const MOST_RECEIPT_LINES = 500
/** Of one pasted 接龙. */
export const CHAIN_LIMITS = { lines: 1000, characters: 50_000 } as const

const keptColumn = z.object({ heading: z.string().max(400), text: z.string().max(KEPT_LIMITS.text) })
export const replyLine = unitReply.extend({
  participationId: idInput,
  keptColumns: z.array(keptColumn).max(KEPT_LIMITS.columns).optional(),
})
export type ReplyLine = z.output<typeof replyLine>

/** Somebody of a unit, with where they stand to the event and what the unit said. `disputed`: the two differ, and the office has not chosen. */
export type UnitMember = Pick<Participant, "id" | "name" | "post" | "category"> & {
  /** A place for which the unit has yet to name somebody. */
  readonly awaitsName?: boolean
  readonly units: readonly string[]
  readonly standing: Standing
  readonly presenceId: string
  readonly reply:
    | (UnitReply & { readonly authorName: string; readonly adopted: boolean; readonly presenceId: string })
    | null
  readonly disputed: boolean
}

export const AGENT_ROLES = ["liaison", "approver"] as const
const inEvent = z.object({ eventId: idInput })

export const unitAgentInput = inEvent.extend({
  unit: z.string().min(1).max(200),
  role: z.enum(AGENT_ROLES),
  participationId: someId,
})
export const repliesInput = inEvent.extend({ lines: z.array(replyLine).min(1).max(MOST_RECEIPT_LINES) })
export const repliesFileInput = inEvent.extend({ file: z.file(), answers: importAnswers })
/** `noticeId` null: the published plan. */
export const chainInput = repliesFileInput.extend({ noticeId: idInput.nullable() })
/** `seen`: the fingerprint of all receipts that were offered. */
export const adoptRepliesInput = inEvent.extend({ seen: z.string().max(40) })
/** `seen`: the fingerprint of the member as they were shown. */
export const settleReplyInput = inEvent.extend({
  participationId: idInput,
  how: z.enum(["own", "unit", "adopt"]),
  seen: z.string().max(40),
})
export const endorseInput = inEvent.extend({
  presenceId: idInput,
  decision: z.enum(["APPROVED", "REFUSED"]),
  note: words(500),
})
export const unitPaperInput = z.object({ eventId: z.string(), unit: z.string(), format: reportFormat })

/** `calling` keeps others from calling the same person. `told`: they now know of a change. */
export const callResult = z.enum(["calling", "attends", "leave", "told", "noAnswer", "later"])
export const callInput = inEvent.extend({
  recipientId: idInput,
  result: callResult,
  note: words(300),
  minutes: z.int().min(1).max(1440).default(30),
})

/** `participationId`: one who is silent, or "all" of them. */
export const noticeReplyInput = answerFields.extend({ eventId: idInput, noticeId: idInput, participationId: idInput })
