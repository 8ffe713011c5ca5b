import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"
import { isHan } from "@/lib/core/names/rules/han"
import { strokeOverride } from "@/lib/core/names/schema"
import { NAME_LIMIT } from "."

/** The strokes of one character as set by the office; null removes them. */
export const strokesAsk = z.object({
  eventId: idInput,
  character: z.string().trim().refine(isHan),
  strokes: strokeOverride.shape.strokes.nullable(),
})
export type StrokesAsk = z.output<typeof strokesAsk>

/** The spelling by which one person is sorted; "" removes it. */
export const sortAsAsk = z.object({
  eventId: idInput,
  participationId: idInput,
  spelling: z.string().trim().max(NAME_LIMIT),
})
export type SortAsAsk = z.output<typeof sortAsAsk>
