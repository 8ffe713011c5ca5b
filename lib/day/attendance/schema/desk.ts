import { z } from "zod"
import { idInput, isoDay } from "@/lib/core/events/schema"
import { GUEST_LIST_LIMITS, newcomerInput, ownReplyInput, type ReplyState } from "@/lib/core/guest-list/schema"

/** `ids`: one person, or a party. `isHere` false takes a check-in back. */
export const deskCheckInInput = z.object({
  eventId: idInput,
  day: isoDay,
  ids: z
    .array(idInput)
    .min(1)
    .max(GUEST_LIST_LIMITS.guests + GUEST_LIST_LIMITS.party),
  isHere: z.boolean(),
})

export const helperCheckInInput = z.object({ id: idInput, isHere: z.stringbool() })

/** `isBeyondLimit`: the desk admits them although the event is full. */
export const walkInInput = newcomerInput.omit({ phone: true }).extend({
  eventId: idInput,
  day: isoDay,
  answers: ownReplyInput.shape.answers.optional(),
  isBeyondLimit: z.boolean().optional(),
})

export const helperWalkInInput = walkInInput.omit({ eventId: true, day: true, isBeyondLimit: true })

type Labelled = { readonly id: string; readonly label: string }

/** What the form for a walk-in asks: the day's sessions that people choose, and whether to pass the event's limit. */
export type WalkInOffer = {
  readonly choices: readonly (Labelled & { readonly options: readonly (Labelled & { readonly note: string })[] })[]
  readonly reachedLimit: number | null
}

/** Somebody as the front desk sees them on one day. */
export type DeskLine = {
  readonly id: string
  readonly name: string
  readonly unit: string
  readonly searchKey: string
  /** The digests of the codes on their badge and phone. */
  readonly codes: readonly string[]
  readonly guestOfId: string | null
  /** The other half of a couple. Null in a larger party, whose members arrive one by one. */
  readonly partnerId: string | null
  /** Why they are not expected on this day; null if they are. */
  readonly unexpected: Extract<ReplyState, "DECLINED" | "REPLACED" | "WAITING"> | "OTHER_DAYS" | "EXCUSED" | null
  /** They have not replied, and others have. */
  readonly isUnanswered: boolean
  /** Their days, or that they are a speaker. */
  readonly days: string
  /** The day's sessions that they have chosen or have a seat at, each with its published room and that seat. */
  readonly sessions: readonly string[]
  /** The time of their check-in; "" without one. */
  readonly cameAt: string
  readonly isAtDesk: boolean
  /** They have a shift, and are not on the list of people. No total counts them. */
  readonly isHelper?: true
}
