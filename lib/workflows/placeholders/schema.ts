import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"

/** `text`: the name, perhaps with post, phone and address. `replaces`: the name that the user saw in that place, if it had one. */
export const giveNameInput = z.object({
  eventId: idInput,
  participationId: idInput,
  text: z.string().trim().min(1).max(200),
  replaces: z.string().max(200).optional(),
})
export type GiveNameInput = z.output<typeof giveNameInput>

export const doorNameInput = giveNameInput.pick({ participationId: true, text: true }).extend({ meetingId: idInput })
export type DoorNameInput = z.output<typeof doorNameInput>
