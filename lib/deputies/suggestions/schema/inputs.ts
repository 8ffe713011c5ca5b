import { z } from "zod"
import { calendarDay, idInput } from "@/lib/core/events/schema"
import { importAnswers } from "@/lib/core/imports/schema/preview"
import type { LinkHolder } from "@/lib/kernel/actor"
import { reportFormat } from "@/lib/session/documents/schema/report"
import { ITEM_KINDS, ITEM_LIMITS, MOTION_PROPOSALS } from "./item"
import { suggestionSettings } from "./settings"

/** A deputy behind a link that opens motions and suggestions. */
export type LinkedAuthor = LinkHolder & { readonly personId: string }

/** The page of a new item names its id, so that a form that is sent twice makes one item. */
export const itemIdInput = z.uuid()

/** Longer than any text that is allowed: the store says by how much a text is too long. */
const written = z
  .string()
  .max(3 * ITEM_LIMITS.text)
  .default("")
  .transform((text) => text.replace(/\r\n?/g, "\n").trim())
const short = (most: number) => z.string().trim().max(most).default("")
const itemText = {
  title: written.transform((title) => title.replace(/\n+/g, " ")),
  cause: written,
  grounds: written,
  plan: written,
}
/** `seen`: the mark of the text that the form began with (`textMark`); "" for a new item. */
const writing = {
  ...itemText,
  itemId: itemIdInput,
  intakeId: idInput,
  kind: z.enum(ITEM_KINDS),
  contact: short(40),
  seen: short(40),
}

export const likeTextInput = z.object({ ...itemText, itemId: itemIdInput })

export const ownDraftInput = z.object({
  ...writing,
  /** The persons who are asked to sign. Undefined: as they are, as when the page saves by itself. */
  invited: z.array(idInput).max(ITEM_LIMITS.signers).optional(),
})
export type OwnDraftInput = z.output<typeof ownDraftInput>

export const OWN_STEPS = ["handIn", "takeBack", "toSuggestion", "withdraw", "delete", "sign", "decline"] as const
export type OwnStep = (typeof OWN_STEPS)[number]
export const ownStepInput = z.object({
  itemId: idInput,
  step: z.enum(OWN_STEPS),
  seen: short(40),
  reason: short(ITEM_LIMITS.reason),
})

/** The value of a field for a day and a time, or "". */
const moment = z
  .string()
  .max(16)
  .regex(/^(\d{4}-\d{2}-\d{2}T\d{2}:\d{2})?$/)
  .default("")

export const deskItemInput = z.object({
  ...writing,
  /** Names as they stand on the paper. */
  lead: short(120),
  signers: short(20 * ITEM_LIMITS.signers),
  delegation: short(60),
  /** When the paper was received; "" = now, or as it is. */
  receivedAt: moment,
  asDraft: z.boolean().default(false),
  /** The change only mends the wording, so the signatures hold. */
  wordingOnly: z.boolean().default(false),
})
export type DeskItemInput = z.output<typeof deskItemInput>

/** Word files, or zips of them. `name`: what the page calls them together. */
export const documentsInput = z.object({
  intakeId: idInput,
  name: short(200),
  files: z.array(z.file()).min(1).max(ITEM_LIMITS.bulk),
  answers: importAnswers,
})

export const intakeInput = z.object({
  intakeId: itemIdInput,
  title: z.string().trim().min(1).max(120),
  year: z.number().int().min(1949).max(2200),
  /** "event:<id>" for a session, "body:<id>" for the time between sessions; "" = as it is. */
  source: short(80),
  motionDeadline: moment,
  closesAt: moment,
  signersNeeded: z.number().int().min(2).max(100),
})
export const oneIntakeInput = z.object({ intakeId: idInput })

export const deskSettingsInput = z.object({ settings: suggestionSettings, userIds: z.array(idInput).max(200) })

const oneItemInput = z.object({ itemId: idInput })
export const itemsInput = z.object({ itemIds: z.array(idInput).min(1).max(ITEM_LIMITS.bulk) })
export const reasonInput = itemsInput.extend({ reason: z.string().trim().min(1).max(ITEM_LIMITS.reason) })
/** "" = not classed; when accepting, as it is. */
export const subjectInput = itemsInput.extend({ subject: short(20) })
export const openInput = itemsInput.extend({ isOpen: z.boolean() })
export const mergeInput = itemsInput.extend({ intoId: idInput })
export const numberInput = oneItemInput.extend({ number: z.string().trim().min(1).max(30) })
export const proposalInput = itemsInput.extend({ proposal: z.enum(MOTION_PROPOSALS) })

/** One unit; a lead unit with assisting ones; several that each reply. */
export const HANDLING_MODES = ["alone", "lead", "separately"] as const
const unitChoice = z.object({
  mode: z.enum(HANDLING_MODES).default("alone"),
  unit: short(100),
  others: z
    .array(short(100))
    .max(ITEM_LIMITS.units - 1)
    .default([]),
})
export type UnitChoice = z.output<typeof unitChoice>
/** `addsUnits`: a name that the directory lacks becomes a new unit. */
const addsUnits = z.boolean().default(false)
export const planInput = itemsInput.extend({ ...unitChoice.shape, addsUnits })
/** Without a unit, each item goes to the units that are planned for it. */
export const handOverInput = planInput.extend({ day: calendarDay, supervisorId: idInput })

const lenient = (most: number) => z.string().trim().max(most).catch("")
/** The address of the desk's list. What cannot be read is ignored. */
/** `closed`: those that are handed over and 办结. The tab `handedOver` has the others. */
export const DESK_TABS = ["", "draft", "handedIn", "sentBack", "accepted", "handedOver", "closed", "withdrawn"] as const

export const deskView = z.object({
  intake: lenient(64),
  state: z.enum(DESK_TABS).catch(""),
  q: lenient(60),
  page: z.coerce.number().int().min(1).max(100_000).catch(1),
})
export type DeskView = z.output<typeof deskView>

/** 审查报告, 目录, and 建议纸: of one item, or of every accepted item of an intake. */
export const suggestionPaperInput = z.object({
  paper: z.enum(["report", "catalogue", "sheets"]),
  intake: short(64),
  item: short(64),
  format: reportFormat,
})
export type SuggestionPaperInput = z.output<typeof suggestionPaperInput>
