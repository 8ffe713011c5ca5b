import { type LeadContext, type LeadTime, leadGiving } from "@/lib/core/events/rules/lead-time"
import { isPlenary } from "@/lib/core/meetings/schema/kinds"
import { inOfficeHours } from "@/lib/core/office/rules/deadline"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import type { Zone } from "@/lib/kernel/zoned"
import { KEY_TASK_KINDS, type TaskKind, type TaskStatus } from "../schema"

/**
 * How many minutes before the start a key task is due at the latest: the notice a week, papers and cards a day.
 */
const LEAD_MINUTES: Record<(typeof KEY_TASK_KINDS)[number], number> = {
  NOTICE: 7 * 24 * 60,
  MATERIALS: 18 * 60,
  NAME_CARDS: 14 * 60,
}

export type MeetingForTasks = { id: string; title: string; kind: string; startsAt: Date | null; cancelled: boolean }
export type TaskForRules = { meetingId: string | null; kind: TaskKind; ownerId: string | null }
export type PlannedTask = {
  meetingId: string
  kind: (typeof KEY_TASK_KINDS)[number]
  dueAt: Date | null
  leadMinutes: number | null
}

/** The event's zone, and whether its office works on an ISO day. */
export type Calendar = { readonly zone: Zone; readonly works: (day: string) => boolean }

/**
 * The lead time of a key task that is given at short notice. It is due as long before the start as usual, or else half-way to it, and
 * then in the office hours before. If those are over, it is due at the start.
 */
export function fitLeadMinutes(kind: PlannedTask["kind"], from: number, now: Date, { zone, works }: Calendar): number {
  const half = Math.max(0, Math.floor((from - toMinutes(now)) / 20) * 10)
  const due = toMinutes(inOfficeHours(fromMinutes(from - Math.min(LEAD_MINUTES[kind], half)), zone, works))
  return due > toMinutes(now) ? from - due : 0
}

/** A deadline on an earlier day keeps its time of day, so that it stays in office hours when the meeting moves. Otherwise null. */
export function leadOnEarlierDay(meetingId: string, dueAt: Date | null, context: LeadContext): LeadTime | null {
  const lead = dueAt && leadGiving(dueAt, { meetingId, stage: "before" }, "dayAndTime", context)
  return lead?.leadDays ? lead : null
}

/**
 * The key tasks that plenaries still need, with their due time, which is in office hours, and its lead time. Returns nothing that exists
 * already.
 */
export function missingKeyTasks(
  meetings: readonly MeetingForTasks[],
  tasks: readonly TaskForRules[],
  { zone, works }: Calendar,
  now: Date,
): PlannedTask[] {
  const present = new Set(tasks.map((task) => `${task.meetingId}/${task.kind}`))
  return meetings
    .filter((meeting) => isPlenary(meeting) && !meeting.cancelled)
    .flatMap((meeting) =>
      KEY_TASK_KINDS.filter((kind) => !present.has(`${meeting.id}/${kind}`)).map((kind) => {
        const { id: meetingId, startsAt } = meeting
        if (!startsAt) return { meetingId, kind, dueAt: null, leadMinutes: null }
        const from = toMinutes(startsAt)
        const usual = inOfficeHours(fromMinutes(from - LEAD_MINUTES[kind]), zone, works)
        const isTooLate = usual <= now && now < startsAt
        const leadMinutes = isTooLate ? fitLeadMinutes(kind, from, now, { zone, works }) : from - toMinutes(usual)
        return { meetingId, kind, dueAt: fromMinutes(from - leadMinutes), leadMinutes }
      }),
    )
}

export type KeyTaskGap = {
  meetingId: string
  meetingTitle: string
  kind: (typeof KEY_TASK_KINDS)[number]
  missing: boolean
}

/** The key tasks of a plenary that are missing (`missing`) or have no owner. */
export function keyTaskGaps(meetings: readonly MeetingForTasks[], tasks: readonly TaskForRules[]): KeyTaskGap[] {
  return meetings
    .filter((meeting) => isPlenary(meeting) && !meeting.cancelled)
    .flatMap((meeting) =>
      KEY_TASK_KINDS.flatMap((kind) => {
        const found = tasks.filter((task) => task.meetingId === meeting.id && task.kind === kind)
        const owned = found.some((task) => task.ownerId !== null)
        return owned ? [] : [{ meetingId: meeting.id, meetingTitle: meeting.title, kind, missing: found.length === 0 }]
      }),
    )
}

/** True when the task still has to be done and its due time has passed. */
export const isOverdue = (
  task: { status: TaskStatus; dueAt: string | Date | null; isMoot?: boolean },
  now: Date,
): boolean =>
  task.status !== "DONE" && !task.isMoot && task.dueAt !== null && new Date(task.dueAt).getTime() < now.getTime()
