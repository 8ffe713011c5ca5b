import { z } from "zod"
import type { ToldArrangement } from "@/lib/core/contracts/arrangement"
import type { SentenceValue } from "@/lib/kernel/sentence"

/** An arrangement as somebody heard it. It is stored: only add to it, with defaults. */
export const storedArrangement: z.ZodType<ToldArrangement> = z.looseObject({
  key: z.string(),
  at: z.number(),
  until: z.number().optional(),
  sentence: z.object({ key: z.string(), values: z.record(z.string(), z.custom<SentenceValue>()) }),
  minorValues: z.array(z.string()).optional(),
  titleKey: z.string().optional(),
  meetingId: z.string().optional(),
  isRole: z.boolean().optional(),
  detailOf: z.string().optional(),
})
