import { dayOf } from "@/lib/kernel/zoned"
import { type EventHead, isSmallMeeting } from "../schema"

export type EventPeriod = Pick<EventHead, "kind" | "startsOn" | "endsOn" | "zone">

/** Whether the event has a past to keep. A small meeting is a single occasion, so it has none. */
export const hasEventBegun = (event: EventPeriod, now: Date): boolean =>
  !isSmallMeeting(event) && event.kind !== "office" && event.startsOn <= dayOf(now, event.zone)

/** Whether a change counts only from its moment. After the last day, it can only be meant as a correction. */
export const isEventUnderWay = (event: EventPeriod, now: Date): boolean =>
  hasEventBegun(event, now) && dayOf(now, event.zone) <= event.endsOn
