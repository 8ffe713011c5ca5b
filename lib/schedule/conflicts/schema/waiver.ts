import { z } from "zod"
import { calendarDay, idInput } from "@/lib/core/events/schema"

/** The key of a finding. */
const findingKey = z.string().min(1).max(400)

/**
 * The reason for a waiver and its end. `until`: "" = without end, "event" = until the end of the event, else the last
 * day.
 */
const waiverWords = {
  reason: z.string().trim().min(2).max(500),
  until: z.union([z.literal(""), z.literal("event"), calendarDay]).default(""),
}
export type WaiverWords = { reason: string; until: string }

export const waiveInput = z.object({ eventId: idInput, findingKey, ...waiverWords })
export const unwaiveInput = z.object({ eventId: idInput, findingKey })
