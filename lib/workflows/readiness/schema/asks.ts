import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"
import { limitSettings } from "@/lib/core/events/schema/limits"
import { GATES } from "."

/** `seen`: of the gate as it was shown, so that nobody signs for a red they have not seen. */
export const closeGateAsk = z.object({
  eventId: idInput,
  meetingId: idInput,
  gate: z.enum(GATES),
  seen: z.string().max(40),
  reason: z.string().trim().max(500).default(""),
})
export const confirmRostrumAsk = z.object({
  eventId: idInput,
  meetingId: idInput,
  participationIds: z.array(idInput).max(500),
})
export const limitsAsk = z.object({ eventId: idInput, limits: limitSettings })
