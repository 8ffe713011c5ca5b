import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"
import { blockId } from "./text"

const line = (most: number) => z.string().trim().max(most).default("")

export const NAME_LISTS = ["present", "leave", "absent", "observers"] as const
export type NameList = (typeof NAME_LISTS)[number]
export const LONGEST = {
  mark: 24,
  issuer: 40,
  series: 12,
  title: 120,
  opening: 2000,
  copiesTo: 200,
  list: 8000,
  item: 200,
  opinion: 50_000,
} as const

/** What stands on minutes beside their items. An empty field is filled from the plan and the register. As it is stored: only add to it, with defaults. */
export const minutesHead = z.object({
  /** The red head, such as 主任会议纪要. */
  mark: line(LONGEST.mark),
  issuer: line(LONGEST.issuer),
  series: line(LONGEST.series),
  title: line(LONGEST.title),
  opening: line(LONGEST.opening),
  present: line(LONGEST.list),
  leave: line(LONGEST.list),
  absent: line(LONGEST.list),
  observers: line(LONGEST.list),
  copiesTo: line(LONGEST.copiesTo),
})
export type MinutesHead = z.output<typeof minutesHead>
export const HEAD_FIELDS = minutesHead.keyof().options

/** `placedVotes`: the titles of the votes that somebody has put under an item, each with the title of that item. */
export const storedHead = minutesHead.extend({
  placedVotes: z.array(z.object({ vote: z.string(), item: z.string() })).optional(),
})

export type MinutesStage = "none" | "draft" | "submitted" | "signed" | "issued"
export type DecisionGap = "owner" | "unit" | "supervisor" | "due"

export const minutesPath = (meetingId: string): string => `/meetings/${meetingId}/minutes`

/** The address of a paper that is made of the minutes. */
export const minutesFilePath = (meetingId: string, query: Record<string, string>): string =>
  `${minutesPath(meetingId)}/file?${new URLSearchParams(query)}`

export const minutesInput = z.object({ meetingId: idInput })
const ofItem = minutesInput.extend({ partId: idInput })
const itemTitle = z.string().trim().min(1).max(LONGEST.item)

/** `shown`: a fingerprint of each field as the form showed it. Only what differs from that is written. */
export const headInput = minutesInput.extend({
  head: minutesHead,
  shown: z.array(z.string().max(20)).max(HEAD_FIELDS.length),
})
export const outlineInput = z.discriminatedUnion("edit", [
  minutesInput.extend({ edit: z.literal("add"), title: itemTitle }),
  minutesInput.extend({ edit: z.literal("takeAgenda") }),
  ofItem.extend({ edit: z.literal("rename"), title: itemTitle }),
  ofItem.extend({ edit: z.literal("placeVote"), vote: z.string().min(1).max(1000) }),
  ofItem.extend({ edit: z.enum(["raise", "remove", "bringBack"]) }),
])
export const restoreInput = ofItem.extend({ number: z.int32().min(1) })
/** `due`: a day, or words such as 15个工作日, counted from the day of the meeting. Any field may stay empty for the time being. */
export const decisionInput = ofItem.extend({
  blockId,
  owner: line(100),
  unit: line(100),
  supervisorId: line(64),
  due: line(60),
})

/** `revision`: that of the text which the user has read. `acceptedGaps`: see `checkGaps`. */
export const issueInput = minutesInput.extend({ revision: z.int32(), acceptedGaps: z.string().max(40).optional() })
export const signInput = issueInput.extend({ serial: z.int().min(1).max(99_999).optional() })
export const opinionSignInput = ofItem.extend({
  ...signInput.pick({ revision: true, serial: true }).shape,
  addressee: line(LONGEST.copiesTo),
  issuer: line(LONGEST.issuer),
  series: line(LONGEST.series),
  months: z.int().min(1).max(12),
  /** Who follows up the answer. Without one, no item is opened. */
  supervisorId: z.string().max(64).optional(),
  /** Without it, the proposed text is signed. */
  text: z.string().max(LONGEST.opinion).optional(),
})
const ofCorrection = { reason: z.string().trim().max(LONGEST.item).optional() }
export const stepInput = z.discriminatedUnion("step", [
  minutesInput.extend({ step: z.enum(["reopen", "correct", "dropCorrection", "remove"]) }),
  minutesInput.extend({ step: z.literal("submit"), signerId: idInput, ...ofCorrection }),
  minutesInput.extend({ step: z.literal("return"), note: z.string().trim().min(1).max(500) }),
])

/**
 * `record`: all that was written, also what is not on the minutes. `opinion`: the 审议意见 on the item `partId`, as it was
 * signed, or else as a draft with the fields that were typed over the proposed ones.
 */
export const minutesFileInput = minutesInput.extend({
  file: z.enum(["pdf", "text", "docx", "record", "corrected", "opinion"]).default("pdf"),
  format: z.enum(["pdf", "docx"]).optional(),
  partId: idInput.optional(),
  addressee: z.string().trim().max(LONGEST.copiesTo).optional(),
  issuer: z.string().trim().max(LONGEST.issuer).optional(),
  months: z.coerce.number().int().min(1).max(12).optional(),
})
export const bulletinFileInput = z.object({
  eventId: idInput,
  bulletinId: idInput,
  file: z.enum(["pdf", "text", "docx"]).default("pdf"),
})
