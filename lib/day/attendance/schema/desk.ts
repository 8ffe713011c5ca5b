import { z } from "zod"
import { idInput, isoDay } from "@/lib/core/events/schema"
import { GUEST_LIST_LIMITS, newcomerInput, type ReplyState } from "@/lib/core/guest-list/schema"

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

export const walkInInput = newcomerInput.omit({ phone: true }).extend({ eventId: idInput, day: isoDay })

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
  /** The day's sessions that they have chosen or have a seat at, each with that seat. */
  readonly sessions: readonly string[]
  /** The time of their check-in; "" without one. */
  readonly cameAt: string
  readonly isAtDesk: boolean
  /** They have a shift, and are not on the list of people. No total counts them. */
  readonly isHelper?: true
}
