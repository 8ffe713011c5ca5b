import type { EventHead } from "@/lib/core/events/schema"
import { dayOf } from "@/lib/kernel/zoned"
import type { ReplyForm } from "../schema"

/** Whether attendees can still change their answers. */
export const takesAnswers = (
  { isOpen, lastDay }: Pick<ReplyForm, "isOpen" | "lastDay">,
  { endsOn, zone }: Pick<EventHead, "endsOn" | "zone">,
  now: Date,
): boolean => isOpen && dayOf(now, zone) <= (lastDay || endsOn) && dayOf(now, zone) <= endsOn
