import { dayOf, type Zone } from "@/lib/kernel/zoned"

export type DeadlineRefusal = { readonly code: "reply_deadline_passed" | "reply_deadline_after_event" }

/**
 * Why a reply deadline cannot be sent, or null. Messages give it without a year, so nobody would notice a wrong one.
 * `event`: given when the replies say who comes to it.
 */
export function checkReplyDeadline(
  answerBy: Date | null,
  now: Date,
  event?: { readonly endsOn: string; readonly zone: Zone },
): DeadlineRefusal | null {
  if (answerBy === null) return null
  if (answerBy <= now) return { code: "reply_deadline_passed" }
  return event && dayOf(answerBy, event.zone) > event.endsOn ? { code: "reply_deadline_after_event" } : null
}
