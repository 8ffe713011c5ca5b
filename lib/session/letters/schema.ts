import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"
import { CATEGORIES } from "@/lib/core/people/schema/fields"
import { someId } from "@/lib/session/tasks/schema"
/** 会议通知, 补充通知, 变更通知, 延期, 取消, 邀请函, 列席通知, 座谈, 视察. */
export const LETTER_KINDS = [
  "meeting",
  "supplement",
  "change",
  "postponed",
  "cancelled",
  "invitation",
  "observers",
  "forum",
  "inspection",
] as const
export type LetterKind = (typeof LETTER_KINDS)[number]
export const LETTER_ANNEXES = ["schedule", "list", "receipt", "seats"] as const
/** The numbered parts of a notice, in their order. An empty one is left out. */
export const LETTER_PARTS = [
  "reason",
  "changes",
  "time",
  "place",
  "agenda",
  "people",
  "registration",
  "requirements",
] as const
/** Those that come from the plan. */
export const PLANNED_PARTS = ["time", "place", "agenda", "people", "registration"] as const
/** Those in which typed words are compared with the plan. */
export const LETTER_TEXTS = ["title", "basis", "requirements", ...PLANNED_PARTS] as const

const line = (most: number) => z.string().trim().max(most).default("")
const part = line(4000)

const letterFields = z.object({
  /** 信函格式, or the full format with its red line and 版记. */
  format: z.enum(["letter", "full"]),
  issuer: line(40),
  /** 发文机关代字, such as 云人常办. */
  series: line(12),
  title: z.string().trim().min(1).max(120),
  addressees: line(500),
  basis: part,
  reason: part,
  changes: part,
  time: part,
  place: part,
  agenda: part,
  people: part,
  registration: part,
  requirements: part,
  /** A local time as a form has it; "" = no receipt is asked for. */
  answerBy: z.union([z.literal(""), z.iso.datetime({ local: true, precision: -1 })]).default(""),
  contact: line(100),
  copiesTo: line(200),
  /** Whether room is left for a seal. */
  sealed: z.boolean().default(true),
  annexes: z.array(z.enum(LETTER_ANNEXES)).max(4).default([]),
  /** Days before the meeting by which it has to be sent; 0 = no limit. */
  leadDays: z.int().min(0).max(90).default(0),
  /** The same in calendar months, which count in place of the days; 0 = the days count. */
  leadMonths: z.int().min(0).max(6).default(0),
  workingDays: z.boolean().default(false),
  /** Whom it is sent to; none = those whom its meeting, or the change, concerns. */
  categories: z.array(z.enum(CATEGORIES)).max(CATEGORIES.length).default([]),
})

/** A letter as it is stored: only add to it, with defaults. `planned`: what the plan said when the parts were last filled from it. */
export const letterContent = letterFields.extend({
  /** Minutes are written in lib/follow-up/minutes. Their letter only carries number, signature, paper and notice. */
  kind: z.enum([...LETTER_KINDS, "minutes"]),
  meetingId: someId,
  planned: z.record(z.enum(PLANNED_PARTS), z.string()),
  /** Those whom the change that it tells of touches. */
  touched: z.array(z.string()).default([]),
  /** A fingerprint of the schedule when it was signed, if it has that as an annex or amends a letter that has. */
  schedule: z.string().max(40).optional(),
  /** Of a letter that calls a small meeting: a fingerprint of the organiser's paragraph of attendees as it was quoted; "" without one. */
  quoted: z.string().max(40).optional(),
  /** Of such a letter: the meeting's requirements as they were quoted, line by line. */
  quotedRequirements: z.array(z.string().max(4000)).max(500).optional(),
  /** Of corrected minutes: who corrects them and why, and whether all readers are told. */
  correction: z.object({ by: z.string(), reason: z.string(), toAll: z.boolean() }).optional(),
  /** Of issued minutes: a fingerprint of what stood typed when they were last opened for a correction. */
  typedMark: z.string().max(40).optional(),
  /** Of minutes: they have the results of polls. A signature without this is not outdated by a poll. */
  tellsPolls: z.boolean().optional(),
  /** Of a 审议意见, which has the kind "minutes" too: the item that it is about, the months for the answer, the signer's text, and a fingerprint of the proposed one. */
  opinion: z
    .object({ partId: z.string(), months: z.int(), text: z.string().optional(), source: z.string().optional() })
    .optional(),
})
export type LetterContent = z.output<typeof letterContent>

/** `sentAt` and `dueAt` in minutes since the epoch. */
export type LetterFacts = LetterContent & {
  readonly id: string
  readonly signed: boolean
  readonly files: number
  readonly sentAt: number | null
  readonly dueAt: number | null
}

const inEvent = z.object({ eventId: idInput })
export const letterInput = inEvent.extend({ letterId: idInput, revision: z.int32() })
/** `since`: the published version with which a change is compared. */
export const draftLetterInput = inEvent.extend({
  kind: z.enum(LETTER_KINDS),
  meetingId: someId,
  since: z.int32().min(1).optional(),
})
export const editLetterInput = z.discriminatedUnion("edit", [
  letterInput.extend({ edit: z.literal("fields"), fields: letterFields }),
  letterInput.extend({ edit: z.literal("attach"), file: z.file() }),
  letterInput.extend({ edit: z.literal("detach"), fileId: idInput }),
  letterInput.extend({ edit: z.enum(["refill", "remove"]) }),
])
export const submitLetterInput = letterInput.extend({ signerId: idInput })
/** `serial`: a higher number than the next, where the office gives numbers elsewhere too. `onPaperBy`: who has signed a printout. `series`: for a letter that has none. */
export const signLetterInput = letterInput.extend({
  serial: z.int().min(1).max(99_999).optional(),
  series: z.string().trim().max(12).optional(),
  onPaperBy: z.string().trim().min(1).max(50).optional(),
})
/** `file`: "pdf", "docx", or the id of an uploaded annex. */
export const letterFileInput = z.object({ eventId: z.string(), letterId: z.string(), file: z.string().default("pdf") })
