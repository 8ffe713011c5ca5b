import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"

const person = { eventId: idInput, participationId: idInput }

/** Takes a person off a session that names them. A `successorId` takes over where they speak or chair. */
export const takeOffInput = z.object({
  ...person,
  meetingId: idInput,
  revision: z.int().min(0),
  successorId: idInput.nullable().default(null),
})
export type TakeOff = z.output<typeof takeOffInput>

/** Withdraws a sign-up, or exchanges it for another option of the same question. */
export const changeSignUpInput = z.object({
  ...person,
  optionId: idInput,
  newOptionId: idInput.nullable().default(null),
})
export type ChangeSignUp = z.output<typeof changeSignUpInput>

export const optionInput = z.object({ eventId: idInput, optionId: idInput })
export type OptionInput = z.output<typeof optionInput>

/** An option of a question. `places`: null without a limit. */
export type SignUpChoice = { readonly id: string; readonly label: string; readonly places: number | null }
