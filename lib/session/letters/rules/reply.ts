import { isSmallMeeting } from "@/lib/core/events/schema"
import type { EventPart } from "@/lib/core/findings/rules/details"
import type { PlanPart } from "@/lib/core/meetings/checks"
import { replyDeadlineIn } from "@/lib/core/meetings/rules/note-times"
import { scheduledOf } from "@/lib/core/meetings/rules/upcoming"
import { fromMinutes } from "@/lib/kernel/interval"
import { dayOf } from "@/lib/kernel/zoned"
import type { LetterContent } from "../schema"

type Context = PlanPart & EventPart

/** Whether a letter's reply form asks about arrival, beds and meals: for a whole session, and for a meeting of several days. */
export function asksAboutStay({ event, plan }: Context, meetingId: string | null): boolean {
  if (!meetingId && !isSmallMeeting(event)) return true
  const day = (minutes: number): string => dayOf(fromMinutes(minutes), event.zone)
  return scheduledOf(plan.meetings).some(({ id, from, to }) => (meetingId ?? id) === id && day(from) !== day(to - 1))
}

/** The deadline for replies in a small meeting's requirements, or "". */
export const plannedDeadline = ({ event, plan }: Context): string =>
  isSmallMeeting(event) ? replyDeadlineIn(plan.meetings[0]?.note ?? "", event.startsOn) : ""

export function usualAnnexes(context: Context, meetingId: string | null): LetterContent["annexes"] {
  if (!meetingId && !isSmallMeeting(context.event)) return ["schedule", "receipt"]
  return asksAboutStay(context, meetingId) || plannedDeadline(context) ? ["receipt"] : []
}

/** A letter that begins to ask for replies gets the form for them. Its author can take that off again. */
export function withReplyForm(before: Pick<LetterContent, "answerBy">, after: LetterContent): LetterContent {
  const isMissing = before.answerBy === "" && after.answerBy !== "" && !after.annexes.includes("receipt")
  return isMissing ? { ...after, annexes: [...after.annexes, "receipt"] } : after
}
