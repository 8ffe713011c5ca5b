import { z } from "zod"
import { SHARES } from "./shares"

const localShare = z.enum(["", ...SHARES]).default("")

/** How an event counts attendance and grants leave. */
export const attendanceSettings = z.object({
  /** Whose plenary meetings these are. */
  body: z.enum(["congress", "committee"]).default("congress"),
  /** Local rules of procedure; "" = as the law says. */
  localQuorum: z.object({ congress: localShare, committee: localShare, presidium: localShare }).prefault({}),
  localSource: z.string().trim().max(100).default(""),
  /** Whoever comes more than so many minutes after the start is late. */
  lateMinutes: z.number().int().min(0).max(120).default(5),
  /** Leave is asked for so many days ahead; later requests are marked. */
  leaveDays: z.number().int().min(0).max(60).default(3),
  /** The valid reasons for leave; none = any. */
  leaveReasons: z.array(z.string().trim().min(1).max(40)).max(30).default([]),
  /** Leave for more than so many days is approved by this user alone; "" = by any organiser. */
  longLeaveDays: z.number().int().min(0).max(60).default(1),
  longLeaveApproverId: z.string().max(64).default(""),
})
export type AttendanceSettings = z.output<typeof attendanceSettings>

/** Which absence rules are applied to the people of an event. */
export const absenceSettings = z.object({
  /** Ids of shipped rule sets (lib/day/absence-rules/rules/shipped.ts). */
  ruleSets: z.array(z.string().max(40)).max(20).default(["law"]),
  /** The office's own rule set as JSON text; "" = none. */
  ownRules: z.string().trim().max(20_000).default(""),
  /** ISO day on which the term began; "" = five years ago. */
  termFrom: z.union([z.literal(""), z.iso.date()]).default(""),
})
export type AbsenceSettings = z.output<typeof absenceSettings>
