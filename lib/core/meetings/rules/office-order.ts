import type { MeetingPlan } from "../schema"

/** Sorts meetings by position, then by time. Unscheduled ones come last. */
export const inOfficeOrder = (meetings: readonly MeetingPlan[]): MeetingPlan[] =>
  [...meetings].sort(
    (a, b) =>
      a.position - b.position ||
      (a.from ?? Number.MAX_SAFE_INTEGER) - (b.from ?? Number.MAX_SAFE_INTEGER) ||
      (a.id < b.id ? -1 : 1),
  )
