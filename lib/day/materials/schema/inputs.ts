import { z } from "zod"
import { calendarDay, idInput } from "@/lib/core/events/schema"
import { MATERIAL_LIMITS, materialAudience, materialForm, materialSecrecy, materialState } from "../schema"

const text = (most: number) => z.string().trim().max(most).default("")
const people = z.array(idInput).max(MATERIAL_LIMITS.copies).default([])
const counted = z.number().int().min(1).max(MATERIAL_LIMITS.copies)

export const oneMaterialInput = z.object({ eventId: idInput, materialId: idInput })

/** Without `materialId` a paper is added. An empty `meetingId` means the whole event. */
export const saveMaterialInput = z.object({
  eventId: idInput,
  materialId: idInput.optional(),
  revision: z.number().int().min(0).max(1e9).default(0),
  meetingId: text(64),
  number: z.number().int().min(1).max(999),
  title: text(120),
  agendaItem: text(300),
  author: text(60),
  secrecy: materialSecrecy.default("open"),
  form: materialForm.default("printed"),
  audience: materialAudience.default([]),
  readerIds: people,
  collectorIds: people,
  reserve: z.number().int().min(0).max(1000).optional(),
  dueOn: z.union([z.literal(""), calendarDay]).default(""),
  leadDays: z.number().int().min(0).max(90).default(0),
})

/** It is refused when the paper has another version by now. */
export const ofVersionInput = oneMaterialInput.extend({ version: counted })
export const materialStateInput = ofVersionInput.extend({ state: materialState, printed: counted.optional() })
export const newVersionInput = ofVersionInput.extend({
  note: z.string().trim().min(1).max(300),
  file: z.file().optional(),
})
export const attachFileInput = ofVersionInput.extend({ file: z.file() })
/** `until`: the value of a field for day and time, or "" for no end. */
export const readingInput = oneMaterialInput.extend({ readable: z.boolean(), until: text(16) })
export const holdersInput = ofVersionInput.extend({ ids: people })
export const signMissingInput = oneMaterialInput.extend({
  numbers: z.array(counted).min(1).max(MATERIAL_LIMITS.copies),
  reason: z.string().trim().min(2).max(200),
})

export const MATERIAL_SHEETS = ["list", "bags", "labels", "packing", "replace", "copies", "register"] as const
/** `meeting`: its id, or "" for the papers of the whole event. `file`: the id of a version's PDF. */
export const materialPaperInput = z.object({
  eventId: z.string(),
  kind: z.enum([...MATERIAL_SHEETS, "file"]).default("list"),
  meeting: text(64),
  material: text(64),
  file: text(64),
  format: z.enum(["pdf", "xlsx"]).default("pdf"),
})

export const noteInput = z.object({
  materialId: idInput,
  version: z.coerce.number().int().min(1).max(MATERIAL_LIMITS.versions),
  page: z.coerce.number().int().min(1).max(MATERIAL_LIMITS.pages),
  // Browsers count a line break as one character and send two.
  text: z
    .string()
    .max(2 * MATERIAL_LIMITS.note)
    .transform((typed) => typed.replace(/\r\n/g, "\n").trim())
    .pipe(z.string().max(MATERIAL_LIMITS.note)),
})
