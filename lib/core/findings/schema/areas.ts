/** 板块: the columns of the readiness board. Every finding and every task belongs to one. */
export const WORK_AREAS = [
  "notice",
  "people",
  "seats",
  "cards",
  "materials",
  "venue",
  "equipment",
  "checkIn",
  "script",
  "logistics",
  "security",
] as const
export type WorkArea = (typeof WORK_AREAS)[number]
