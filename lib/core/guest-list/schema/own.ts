import type { EventHead } from "@/lib/core/events/schema"
import type { Attendee, Demand, Option, OwnReply, Question, ReplyForm } from "../schema"

/** The published start of each session, by the id of an option that it is for. Cancelled sessions are left out. */
export type PublishedOptions = ReadonlyMap<string, Date | null>

/** `hasBegun`: its session has, so it can be neither taken nor given up. */
type OwnOption = Option & { readonly startsAt: Date | null; readonly day: string | null; readonly hasBegun: boolean }
export type OwnQuestion = Omit<Question, "options"> & { readonly options: readonly OwnOption[] }

export type BlankForm = {
  readonly form: ReplyForm
  readonly isOpen: boolean
  readonly days: readonly string[]
  readonly questions: readonly OwnQuestion[]
}
export type PartyMember = Readonly<
  Record<"id" | "name", string> & Record<"isGuest" | "isAnsweredFor" | "hasDeclined" | "followsHost", boolean>
>

/** `isAnsweredFor`: they have no address of their own, and the form's holder replies for them. */
export type Partner = Attendee & { readonly isAnsweredFor: boolean }
export type OwnForm = BlankForm & {
  readonly own: Attendee
  readonly guests: readonly Attendee[]
  readonly partners: readonly Partner[]
}

/** What the fields of a reply are drawn from. `needs`: of the attendee and those whom they answer for, by participation id. */
export type ShownForm = OwnForm & {
  readonly event: EventHead
  readonly demands: ReadonlyMap<string, Demand>
  readonly needs: ReadonlyMap<string, Pick<OwnReply, "diet" | "accessNeeds">>
}
