import { z } from "zod"

const upTo = (most: number, usual: number) => z.number().int().min(0).max(most).default(usual)

/** The local figures that checks and reminders go by. 0 = no limit. */
export const limitSettings = z.object({
  /** Days before the first meeting by which the notice has gone out. */
  noticeDays: upTo(90, 7),
  /** The same in months, which count in place of the days: a month is not always 30 days. */
  noticeMonths: upTo(6, 0),
  speechMinutes: upTo(120, 15),
  mostPeople: upTo(20_000, 0),
  mostDays: upTo(60, 0),
  /** Staff as a percentage of all others. */
  staffPercent: upTo(100, 20),
  /** Tasks of one person that are due in the same hour. */
  tasksPerHour: upTo(100, 8),
  /** Minutes before a meeting by which its crew is in place. */
  crewEarlyMinutes: upTo(240, 30),
  /** Hours between two shifts of one person. */
  dutyRestHours: upTo(168, 12),
  /** Days after which a contingency plan is drilled again. */
  drillDays: upTo(1000, 365),
  /** Local hours between which no reminder is sent. */
  quietFrom: upTo(23, 21),
  quietTo: upTo(23, 7),
})
export type LimitSettings = z.output<typeof limitSettings>
