import type { LeadContext } from "@/lib/core/events/rules/lead-time"
import { type MeetingAnchor, meetingAnchors } from "@/lib/core/meetings/rules/time-anchors"
import { type FoundTime, timesIn } from "@/lib/kernel/when/find"
import type { Phrase, Place } from "@/lib/kernel/when/phrase"
import { dayOf, timeOf, type Zone } from "@/lib/kernel/zoned"
import type { TypedDue } from "../schema"
import { USUAL_DUE_TIME } from "../schema/choices"
import { type Deadline, deadlinesOf, type WrittenDeadline } from "./written-deadline"

/** Words of a line that may be its deadline. `meetingIds`: the meetings that they can refer to. */
export type LineTime = WrittenDeadline & { readonly places: readonly Place[]; readonly meetingIds: readonly string[] }

type LineTimes = {
  readonly times: readonly LineTime[]
  /** False when the words may as well belong to the title. */
  readonly sure: boolean
  /** Words that look like a time and are not understood. */
  readonly unread: readonly string[]
}

/** The meetings that the origin of a phrase names. */
export const meetingsNamedBy = ({ from: { origin } }: Phrase, anchors: readonly MeetingAnchor[]): readonly string[] =>
  anchors.find((anchor) => origin?.kind === "anchor" && anchor === origin.anchor)?.meetingIds ?? []

/** 明天 苏波 下午3点前: a day and a time of day that stand apart are one deadline. */
function joined(times: readonly LineTime[]): readonly LineTime[] {
  const isClock = ({ phrase: { from } }: LineTime): boolean => from.origin === null && from.shift === null
  const clock = times.find(isClock)
  const day = times.find((time) => !isClock(time))
  if (times.length !== 2 || !clock || !day) return times
  const { from, to } = day.phrase
  const hasClock = from.time?.clock || from.shift?.period?.unit === "minutes"
  if (to || hasClock || !clock.phrase.from.time) return times
  // In "book the hall 2pm-4pm by Friday" the hours are not those of the deadline.
  if (clock.phrase.to && day.phrase.bound === "latest") return times
  const time = { ...clock.phrase.from.time, part: clock.phrase.from.time.part ?? from.time?.part ?? null }
  const phrase = {
    ...clock.phrase,
    from: { ...from, time, places: { ...from.places, time: clock.phrase.from.places.time } },
  }
  return [{ ...day, phrase, words: `${day.words} ${clock.words}`, places: [...day.places, ...clock.places] }]
}

/** The times of a line from which its deadline is chosen. Where some end with 前, only those are deadlines. */
export function timesOfLine(
  line: string,
  meetings: Parameters<typeof meetingAnchors>[0],
  people: readonly string[],
): LineTimes {
  const anchors = meetingAnchors(meetings)
  const found = timesIn(line, { anchors, people })
  const sure = found.some(({ standing }) => standing === "sure")
  const meant = found.filter(({ standing }) => standing === (sure ? "sure" : "perhaps"))
  const read = ({ phrase, words, at, end }: FoundTime): LineTime[] =>
    phrase ? [{ phrase, words, places: [{ at, end }], meetingIds: meetingsNamedBy(phrase, anchors) }] : []
  const all = joined(meant.flatMap(read))
  const marked = all.filter(({ phrase }) => phrase.bound === "latest" || phrase.from.shift !== null)
  return {
    times: marked.length > 0 ? marked : all,
    sure,
    unread: meant.filter(({ phrase }) => phrase === null).map(({ words }) => words),
  }
}

/** One way to read the deadline of a line, with the meeting that the task then has. */
export type LineDeadline = Deadline & { readonly meetingId: string | null; readonly time: LineTime }

const WHOLE_EVENT = /\b(?:event|conference)\b|活动/i

/** The deadlines that a time can mean. A task without a meeting gets the one that its time names. */
export function deadlinesOfTime(time: LineTime, given: string | null, now: Date, context: LeadContext): LineDeadline[] {
  const origin = time.meetingIds.length === 0 && WHOLE_EVENT.test(time.words) ? null : given
  const named = time.meetingIds.length === 0 || (given && time.meetingIds.includes(given)) ? [origin] : time.meetingIds
  return named.flatMap((countedFrom) => {
    const meetingId = given ?? countedFrom
    return deadlinesOf(time, { meetingId, countedFrom, now }, context).map((deadline) => ({
      ...deadline,
      meetingId,
      time,
    }))
  })
}

/** Work is often due shortly before the office opens. */
const EARLIEST_USUAL_TIME = "08:00"

/** 周五8点前: of two readings of an hour on one day, keeps the one in the working day, unless it has passed. */
export function preferDaytime(deadlines: readonly LineDeadline[], now: Date, zone: Zone): LineDeadline[] {
  const isDaytime = (due: Date): boolean =>
    timeOf(due, zone) >= EARLIEST_USUAL_TIME && timeOf(due, zone) <= USUAL_DUE_TIME
  const writtenTime = ({ startsAt, dueAt }: LineDeadline): Date => new Date(startsAt ?? dueAt ?? now)
  const settledDays = deadlines
    .filter(({ dueAt, time }) => dueAt && new Date(dueAt) >= now && time.phrase.from.time?.clock)
    .map(writtenTime)
    .filter(isDaytime)
    .map((at) => dayOf(at, zone))
  return deadlines.filter(
    (each) => !each.dueAt || isDaytime(writtenTime(each)) || !settledDays.includes(dayOf(writtenTime(each), zone)),
  )
}

/** The deadlines that words meant when they were typed, by the calendar of `ground`. None when they cannot be read. */
export function typedDeadlines(
  { words, at }: TypedDue,
  meetingId: string | null,
  meetings: Parameters<typeof meetingAnchors>[0],
  context: LeadContext,
): string[] {
  return timesOfLine(words, meetings, [])
    .times.flatMap((time) => deadlinesOfTime(time, meetingId, new Date(at), context))
    .flatMap(({ dueAt }) => dueAt ?? [])
}
