import type { Interval } from "@/lib/kernel/interval"
import type { MeetingPlan } from "../schema"
import { scheduledOf } from "./upcoming"

/** The meetings that take place and begin within a day, earliest first. Null: on any day. */
export const meetingsOnDay = (meetings: readonly MeetingPlan[], day: Interval | null): ReturnType<typeof scheduledOf> =>
  scheduledOf(meetings).filter(({ from }) => day === null || (day.from <= from && from < day.to))
