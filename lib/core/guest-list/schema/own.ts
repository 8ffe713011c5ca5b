import type { Attendee, Option, Question, ReplyForm } from "../schema"

/** The published start of each session, by the id of an option that it is for. Cancelled sessions are left out. */
export type PublishedOptions = ReadonlyMap<string, Date | null>

/** `hasBegun`: its session has, so it can be neither taken nor given up. */
type OwnOption = Option & { readonly startsAt: Date | null; readonly hasBegun: boolean }
export type OwnQuestion = Omit<Question, "options"> & { readonly options: readonly OwnOption[] }

export type OwnForm = {
  readonly form: ReplyForm
  readonly isOpen: boolean
  readonly days: readonly string[]
  readonly own: Attendee
  readonly guests: readonly Attendee[]
  readonly questions: readonly OwnQuestion[]
}
