import { z } from "zod"
import { idInput } from "@/lib/events/schema"

export const personAsk = z.object({ eventId: idInput, participationId: idInput })
export type PersonAsk = z.output<typeof personAsk>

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

export type ErasedPerson = {
  readonly pseudonym: string
  /** What left the product before, and has to be destroyed by hand. */
  readonly copies: readonly HandedOutCopy[]
}

/** Who is erased from a stored value. */
export type Erased = {
  /** Ids of the participations and of the person. */
  readonly ids: ReadonlySet<string>
  readonly name: string
  /** What stands in the place of the name. */
  readonly pseudonym: string
  /** Somebody else has the same name: then the name alone says nothing about whom a text means. */
  readonly shared: boolean
  /** Names of others that contain this one. They stay. */
  readonly longerNames: readonly string[]
  /** Each is "" when somebody else has it too, like the number of an office. */
  readonly phone: string
  readonly email: string
  /** As the list of a letter prints them. */
  readonly unitAndPost: string
}
