import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"

export const personInput = z.object({ eventId: idInput, participationId: idInput })
export type PersonInput = z.output<typeof personInput>

/** A file or a print that names a person, or may name them when it was made of a long list. */
export type HandedOutCopy = {
  readonly id: string
  readonly eventId: string
  readonly at: Date
  readonly who: string
  readonly action: string
  readonly title: string
  /** How many people are in it; null for what was printed before that was recorded. */
  readonly people: number | null
}

/** Looking at a phone number is a disclosure, but leaves nothing to destroy. */
export const leavesCopy = ({ action }: Pick<HandedOutCopy, "action">): boolean => action !== "people.reveal"

export type ErasedPerson = {
  readonly pseudonym: string
  /** What left the product before, and has to be destroyed by hand. */
  readonly copies: readonly HandedOutCopy[]
}
