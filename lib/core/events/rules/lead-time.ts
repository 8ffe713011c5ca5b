import { workingDaysBefore } from "@/lib/core/office/rules/deadline"
import { provisionalYears, workingDay } from "@/lib/core/office/rules/working-day"
import type { OfficeSettings } from "@/lib/core/office/schema"
import { clockText, DAY } from "@/lib/kernel/day-minutes"
import { groupedBy } from "@/lib/kernel/grouped"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { dayAfter } from "@/lib/kernel/when/days"
import { dayOf, daysLater, instantOf, timeOf } from "@/lib/kernel/zoned"
import type { EventHead } from "../schema"

type Days = Pick<EventHead, "startsOn" | "endsOn" | "zone">

/** Whether an office works on an ISO day: as its calendar says, and on all days of its event. */
export const worksFor =
  ({ startsOn, endsOn }: Days, ownDays: OfficeSettings["ownDays"]) =>
  (day: string): boolean =>
    (startsOn <= day && day <= endsOn) || workingDay(day, ownDays).works

/** Minutes since the epoch; null while the meeting has no time. */
export type MeetingTimes = {
  readonly id: string
  readonly from: number | null
  readonly to: number | null
  readonly cancelled: boolean
}
/** What deadlines are counted from. */
export type LeadContext = {
  readonly event: Days
  readonly ownDays: OfficeSettings["ownDays"]
  readonly meetings: readonly MeetingTimes[]
}
/** As in `taskRecord` (lib/session/tasks/schema.ts). */
export type LeadTime = {
  readonly stage: "before" | "during" | "after"
  readonly leadDays: number | null
  readonly leadMinutes: number | null
}
type OfMeeting = LeadTime & { readonly meetingId: string | null }
export type TaskDeadline = OfMeeting & { readonly dueAt: Date | null }

/** The end of these meetings for what comes after them, else their start. Null when none has a time. */
function anchorOf(stage: LeadTime["stage"], meetings: readonly MeetingTimes[]): number | null {
  const times = meetings.flatMap(({ from, to }) => (stage === "after" ? to : from) ?? [])
  return times.length === 0 ? null : stage === "after" ? Math.max(...times) : Math.min(...times)
}

/** One meeting, or for null all that take place. */
export const meetingsMeant = (meetingId: string | null, { meetings }: LeadContext): MeetingTimes[] =>
  meetings.filter(({ id, cancelled }) => (meetingId === null ? !cancelled : id === meetingId))

/** 会前一天下午5点: a lead time with both fields is so many calendar days before the meeting, at that minute of the day. */
export const isDayAndTime = ({ leadDays, leadMinutes }: LeadTime): boolean => leadDays !== null && leadMinutes !== null

/** The ISO day from which working days are counted. Null while the meeting has no time. */
function dayCountedFrom({ meetingId, leadDays }: OfMeeting, context: LeadContext): string | null {
  const { startsOn, endsOn, zone } = context.event
  if (meetingId === null) return (leadDays ?? 0) < 0 ? endsOn : startsOn
  const start = anchorOf("before", meetingsMeant(meetingId, context))
  return start === null ? null : dayOf(fromMinutes(start), zone)
}

/**
 * 倒排: the deadline that a lead time gives. For the whole event, working days are counted from its first or last day, and minutes
 * from the first or last meeting that takes place. Null without a lead time, or without a time to count from.
 */
export function leadDeadline(lead: OfMeeting, context: LeadContext): Date | null {
  const { meetingId, stage, leadDays, leadMinutes } = lead
  const { event, ownDays } = context
  if (leadDays === null) {
    const anchor = anchorOf(stage, meetingsMeant(meetingId, context))
    if (anchor === null || leadMinutes === null) return null
    const minutes = stage === "before" ? -leadMinutes : leadMinutes
    // Whole days keep the time of day across a clock change.
    return daysLater(fromMinutes(anchor + (minutes % DAY)), Math.trunc(minutes / DAY), event.zone)
  }
  if (leadMinutes !== null) {
    const anchor = anchorOf(stage, meetingsMeant(meetingId, context))
    if (anchor === null) return null
    const due = dayAfter(dayOf(fromMinutes(anchor), event.zone), -leadDays)
    return instantOf(due, clockText(leadMinutes % DAY), event.zone)
  }
  const day = dayCountedFrom(lead, context)
  return day === null ? null : workingDaysBefore(day, leadDays, event.zone, worksFor(event, ownDays))
}

/**
 * The lead time that gives `dueAt` today: as a day and a time of day, or else as a distance in minutes. Null without a time to count
 * from, or when the stage cannot hold that distance.
 */
export function leadGiving(
  dueAt: Date,
  { meetingId, stage }: Pick<OfMeeting, "meetingId" | "stage">,
  as: "dayAndTime" | "minutes",
  context: LeadContext,
): LeadTime | null {
  const anchor = anchorOf(stage, meetingsMeant(meetingId, context))
  if (anchor === null) return null
  if (as === "minutes") {
    const leadMinutes = stage === "before" ? anchor - toMinutes(dueAt) : toMinutes(dueAt) - anchor
    return leadMinutes < 0 ? null : { stage, leadDays: null, leadMinutes }
  }
  const { zone } = context.event
  const [hours = 0, minutes = 0] = timeOf(dueAt, zone).split(":").map(Number)
  const leadDays = (Date.parse(dayOf(fromMinutes(anchor), zone)) - Date.parse(dayOf(dueAt, zone))) / (DAY * 60_000)
  return { stage, leadDays, leadMinutes: hours * 60 + minutes }
}

/** The years without a holiday notice through which a lead time counts working days. Its deadline is provisional while there are any. */
export function leadYears(lead: OfMeeting, context: LeadContext): number[] {
  const day = lead.leadDays === null || isDayAndTime(lead) ? null : dayCountedFrom(lead, context)
  const due = day === null ? null : leadDeadline(lead, context)
  return day && due ? provisionalYears(day, dayOf(due, context.event.zone), context.ownDays) : []
}

/** `leadYears` of all unfinished tasks. */
export function provisionalYearsOf(
  tasks: readonly (OfMeeting & { readonly status: string })[],
  context: LeadContext,
): number[] {
  const counted = tasks.filter((task) => task.status !== "DONE" && task.leadDays !== null && !isDayAndTime(task))
  const distinct = new Map(counted.map((task) => [`${task.meetingId} ${task.leadDays}`, task]))
  return [...new Set([...distinct.values()].flatMap((task) => leadYears(task, context)))].sort()
}

/** True when the deadline is counted, and not set by hand. */
export const hasLeadTime = ({ leadDays, leadMinutes }: LeadTime): boolean => leadDays !== null || leadMinutes !== null

/** The stage of a task that joins a meeting. Work with a date after the start is no preparation. */
export function stageAtMeeting(task: TaskDeadline, { from, to }: MeetingTimes): LeadTime["stage"] {
  const { stage, dueAt } = task
  const isDated = !hasLeadTime(task) || isDayAndTime(task)
  if (stage !== "before" || !isDated || !dueAt || from === null || dueAt <= fromMinutes(from)) return stage
  return dueAt < fromMinutes(to ?? from) ? "during" : "after"
}

/** The event's own preparations whose dates its earlier first day has overtaken, each brought forward by as many days. */
export function overtakenDeadlines<Task extends TaskDeadline>(
  tasks: readonly Task[],
  formerStart: string,
  { startsOn, zone }: Days,
): (Task & { dueAt: Date })[] {
  const days = (Date.parse(startsOn) - Date.parse(formerStart)) / (DAY * 60_000)
  return tasks.flatMap((task) => {
    if (days >= 0 || task.meetingId || task.stage !== "before" || hasLeadTime(task) || !task.dueAt) return []
    const day = dayOf(task.dueAt, zone)
    return startsOn <= day && day <= formerStart ? { ...task, dueAt: daysLater(task.dueAt, days, zone) } : []
  })
}

/** The start of a meeting that had no time, if the date of its preparation lies after that. */
function dueByNewStart(
  { stage, dueAt }: TaskDeadline,
  earlier: readonly MeetingTimes[] = [],
  later: readonly MeetingTimes[] = [],
): Date | null {
  const start = anchorOf("before", later)
  const wasUntimed = earlier.length > 0 && anchorOf("before", earlier) === null
  if (!wasUntimed || stage !== "before" || !dueAt || start === null) return null
  return dueAt > fromMinutes(start) ? fromMinutes(start) : null
}

/**
 * The tasks that get another deadline when the meetings `earlier` become those of `context`, each with its new one. Lead times are
 * counted anew. A date stays when its meeting moves. Nothing moves while the meeting has no time.
 */
export function movedDeadlines<Task extends TaskDeadline>(
  tasks: readonly Task[],
  earlier: readonly MeetingTimes[],
  context: LeadContext,
): (Task & { dueAt: Date })[] {
  const then = groupedBy(earlier, ({ id }) => id)
  const now = groupedBy(context.meetings, ({ id }) => id)
  return tasks.flatMap((task) => {
    const id = task.meetingId ?? ""
    const dueAt = hasLeadTime(task) ? leadDeadline(task, context) : dueByNewStart(task, then.get(id), now.get(id))
    return dueAt && dueAt.getTime() !== task.dueAt?.getTime() ? { ...task, dueAt } : []
  })
}
