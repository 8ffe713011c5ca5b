import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"
import { newcomerInput, ownReplyInput } from "@/lib/core/guest-list/schema"

/**
 * `perSender`: forms in an hour from one IP address, which a whole office may share. `perAddress`: confirmation mails in a day to one
 * address. `undecided`: entries of one event that await confirmation or approval. `listed`: people on a list that still takes more.
 */
export const REGISTRATION_LIMITS = {
  perSender: 500,
  perAddress: 3,
  undecided: 2000,
  listed: 10_000,
  hoursToConfirm: 48,
  note: 2000,
} as const

/** UNCONFIRMED: the mail has not been answered. PENDING: the organiser decides. DONE: the address is on the list. */
export type RegistrationState = "UNCONFIRMED" | "PENDING" | "DONE"

export const registrationInput = newcomerInput.extend({ reply: ownReplyInput })
export type RegistrationInput = z.output<typeof registrationInput>

export const registrationSettingsInput = z.object({
  eventId: idInput,
  isOn: z.boolean().default(false),
  needsApproval: z.boolean().default(false),
  privacyNote: z.string().trim().max(REGISTRATION_LIMITS.note).default(""),
})

export const decideRegistrationsInput = z.object({
  eventId: idInput,
  ids: z.array(idInput).min(1).max(200),
  isApproved: z.boolean(),
})
