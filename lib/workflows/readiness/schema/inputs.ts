import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"
import { limitSettings } from "@/lib/core/events/schema/limits"
import { GATES } from "../schema"

/** `seen`: of the gate as it was shown, so that nobody signs for a red they have not seen. */
export const closeGateInput = z.object({
  eventId: idInput,
  meetingId: idInput,
  gate: z.enum(GATES),
  seen: z.string().max(40),
  reason: z.string().trim().max(500).default(""),
})
export const confirmRostrumInput = z.object({
  eventId: idInput,
  meetingId: idInput,
  participationIds: z.array(idInput).max(500),
})
export const limitsInput = z.object({ eventId: idInput, limits: limitSettings })
