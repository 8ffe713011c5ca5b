import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"

/** Takes a person off a session that names them. A `successorId` takes over where they speak or chair. */
export const takeOffInput = z.object({
  eventId: idInput,
  participationId: idInput,
  meetingId: idInput,
  revision: z.int().min(0),
  successorId: idInput.nullable().default(null),
})
export type TakeOff = z.output<typeof takeOffInput>

export const optionInput = z.object({ eventId: idInput, optionId: idInput })
export type OptionInput = z.output<typeof optionInput>

/** An option of a question. `places`: null without a limit. */
export type SignUpChoice = { readonly id: string; readonly label: string; readonly places: number | null }
