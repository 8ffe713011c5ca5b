import { z } from "zod"
import { calendarDay, idInput } from "@/lib/core/events/schema"
import { reportFormat } from "@/lib/session/documents/schema/report"
import { ENTRY_KINDS, pointTable, RECORD_LIMITS } from "./record"

const year = z.coerce.number().int().min(1950).max(2099)
const reason = z.string().trim().min(2).max(200)
const note = z.string().trim().max(RECORD_LIMITS.note)

const entryFields = z.object({
  kind: z.enum(ENTRY_KINDS),
  day: calendarDay,
  title: z.string().trim().min(1).max(RECORD_LIMITS.title),
  note: note.default(""),
})
export type EntryFields = z.output<typeof entryFields>
const byOffice = entryFields.extend({ withheld: z.boolean().default(false) })

/** One entry for each of these deputies, and for each who was in one of these delegations on its day. */
export const addEntriesInput = byOffice.extend({
  bodyId: idInput,
  personIds: z.array(idInput).max(RECORD_LIMITS.deputies).default([]),
  delegations: z.array(z.string().max(200)).max(200).default([]),
})

/** `revision`: of the entry as the page showed it. */
export const oneEntryInput = z.object({ entryId: idInput, revision: z.int().min(0) })
/** `forAll`: also the same entry of the other deputies for whom the office made it. */
export const deleteEntryInput = oneEntryInput.extend({ forAll: z.boolean().default(false) })
export const changeEntryInput = byOffice.extend(deleteEntryInput.shape)
export const returnEntryInput = oneEntryInput.extend({ reason })

export const oneLineInput = z.object({ personId: idInput, lineKey: z.string().min(1).max(80) })
export const strikeLineInput = oneLineInput.extend({ reason })

export const answerCorrectionInput = z.object({
  correctionId: idInput,
  state: z.enum(["corrected", "declined"]),
  answer: note,
})

export const pointsInput = z.object({ bodyId: idInput, fromYear: year, points: pointTable })

// The forms of a deputy's link.

/** `entryId`: "" for a new entry. `withheld`: "on" where its box is ticked. */
export const reportEntryInput = entryFields.extend({
  entryId: z.string().max(64).default(""),
  withheld: z.string().max(2).default(""),
})
export const askCorrectionInput = z.object({
  year,
  about: z.string().trim().max(RECORD_LIMITS.about).default(""),
  text: note.min(2),
})
export const takeBackInput = z.object({ takeBack: idInput })

/** What an address asks for. What it leaves out or gets wrong is the newest congress, this year and all its deputies. */
export const recordView = z.object({
  body: z
    .string()
    .max(64)
    .regex(/^[\w-]*$/)
    .catch(""),
  year: year.optional().catch(undefined),
  delegation: z.string().max(200).catch(""),
  q: z.string().trim().max(60).catch(""),
})
export type RecordView = z.output<typeof recordView>

/** `sheets`: the yearly sheet of each deputy. `table`: their figures by delegation. `public`: the version to publish. */
export const recordPaperInput = recordView.extend({
  paper: z.enum(["sheets", "table", "public"]),
  person: z.string().max(64).default(""),
  format: reportFormat,
})
