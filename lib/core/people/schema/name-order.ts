import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"
import { isHan } from "@/lib/core/names/rules/han"
import { strokeOverride } from "@/lib/core/names/schema"
import { NAME_LIMIT } from "../schema"

/** The strokes of one character as set by the office; null removes them. */
export const strokesInput = z.object({
  eventId: idInput,
  character: z.string().trim().refine(isHan),
  strokes: strokeOverride.shape.strokes.nullable(),
})
export type StrokesInput = z.output<typeof strokesInput>

/** The spelling by which one person is sorted; "" removes it. */
export const sortAsInput = z.object({
  eventId: idInput,
  participationId: idInput,
  spelling: z.string().trim().max(NAME_LIMIT),
})
export type SortAsInput = z.output<typeof sortAsInput>
