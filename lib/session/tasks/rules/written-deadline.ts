import {
  type LeadContext,
  type LeadTime,
  leadDeadline,
  leadGiving,
  leadYears,
  meetingsMeant,
  worksFor,
} from "@/lib/core/events/rules/lead-time"
import { isAlphabetic } from "@/lib/core/names/rules/latin-names"
import { countPeriod, readPeriod } from "@/lib/core/office/rules/count-period"
import { provisionalYears } from "@/lib/core/office/rules/working-day"
import type { CountStep } from "@/lib/core/office/schema/period"
import { clockText, DAY } from "@/lib/kernel/day-minutes"
import { fromMinutes } from "@/lib/kernel/interval"
import { withRemark } from "@/lib/kernel/listed"
import { dayAfter } from "@/lib/kernel/when/days"
import { type Moment, minutesMeant, readingsOf } from "@/lib/kernel/when/meaning"
import type { Phrase } from "@/lib/kernel/when/phrase"
import type { DayTime } from "@/lib/kernel/when/time-words"
import { dayOf, instantOf, type Zone } from "@/lib/kernel/zoned"
import { USUAL_DUE_TIME } from "../schema/choices"
import { leadTimeOf } from "./lead"

/** A phrase of time with the words in which it was written. */
export type WrittenDeadline = { readonly phrase: Phrase; readonly words: string }

/** `dueAt` is null for a lead time whose meeting has no time. `provisionalYears`: those without a notice whose working days were counted. */
export type Deadline = LeadTime & {
  readonly dueAt: string | null
  /** Of hours from one time of day to another. */
  readonly startsAt?: string
  readonly provisionalYears: readonly number[]
  /** How it was counted, where it is the end of a period that begins today. */
  readonly steps?: readonly CountStep[]
}

/** When a part of the day ends for a deadline. */
const ENDS: Readonly<Record<DayTime, string>> = {
  night: "06:00",
  opening: "08:30",
  morning: "12:00",
  am: "12:00",
  noon: "12:00",
  afternoon: USUAL_DUE_TIME,
  pm: USUAL_DUE_TIME,
  closing: USUAL_DUE_TIME,
  evening: "21:00",
}

const instantOfMoment = ({ day, minute, part }: Moment, zone: Zone): Date | null =>
  minute === null
    ? instantOf(day, part ? ENDS[part] : USUAL_DUE_TIME, zone)
    : instantOf(dayAfter(day, Math.floor(minute / DAY)), clockText(minute % DAY), zone)

/** 会前, 会中 or 会后, for a phrase that is counted from a meeting. */
export function stageOf({ from: { origin, shift } }: Phrase): LeadTime["stage"] {
  if (origin?.kind !== "anchor") return "before"
  if (origin.edge === "end") return shift?.sign === -1 ? "during" : "after"
  return shift?.sign === 1 && shift.period?.amount !== 0 ? "during" : "before"
}

/**
 * The lead time that a phrase is: 会前3天, 散会后. Null when it is one that cannot exist (会前0个工作日). Undefined when it says more than an
 * amount (会前一天下午5点, 会前一个月), or is not counted from a meeting.
 */
export function leadOfPhrase(phrase: Phrase): LeadTime | null | undefined {
  const { origin, shift, time } = phrase.from
  if (origin?.kind !== "anchor" || !shift || time || phrase.to || (origin.edge === "end" && shift.sign < 0))
    return undefined
  const { amount, unit } = shift.period ?? { amount: 0, unit: "minutes" }
  const stage = stageOf(phrase)
  if (unit === "workingDays") return leadTimeOf({ stage, amount, unit: "days" })
  if (unit === "months" || shift.wholeDay) return undefined
  return leadTimeOf({ stage, amount: unit === "days" ? amount * DAY : amount, unit: "minutes" })
}

/** From the start of a meeting to its end; for null, from the first meeting that takes place to the last. */
function spanOf(meetingId: string | null, context: LeadContext): { start: Date; end: Date } | null {
  const times = meetingsMeant(meetingId, context).flatMap(({ from, to }) =>
    from === null || to === null ? [] : [from, to],
  )
  return times.length === 0 ? null : { start: fromMinutes(Math.min(...times)), end: fromMinutes(Math.max(...times)) }
}

/** `meetingId`: the task's meeting. `countedFrom`: the meeting that the phrase refers to. Null stands for the whole event. */
type Input = { readonly meetingId: string | null; readonly countedFrom: string | null; readonly now: Date }

/**
 * The deadlines that a phrase can mean, earliest first; of a span its end.
 * What is counted from the task's own meeting becomes a lead time where it can.
 * None when there is no such time, or when the phrase gives a beginning (3点以后).
 */
export function deadlinesOf(
  { phrase, words }: WrittenDeadline,
  { meetingId, countedFrom, now }: Input,
  context: LeadContext,
): Deadline[] {
  const { event, ownDays } = context
  const written = { phrase: phrase.from.time ? { ...phrase, to: null } : phrase, words }
  const lead = leadOfPhrase(written.phrase)
  if (lead === null || written.phrase.bound === "earliest") return []
  const fixed = { stage: stageOf(written.phrase), leadDays: null, leadMinutes: null }
  if (lead) {
    const counted = { ...lead, meetingId: countedFrom }
    const dueAt = leadDeadline(counted, context)?.toISOString() ?? null
    const provisionalYears = leadYears(counted, context)
    if (countedFrom === meetingId) return [{ ...lead, dueAt, provisionalYears }]
    return dueAt ? [{ ...fixed, dueAt, provisionalYears }] : []
  }
  const period = written.words.endsWith("内") ? readPeriod(written.words) : null
  if (period) {
    const { due, steps } = countPeriod(dayOf(now, event.zone), period, ownDays, worksFor(event, ownDays))
    const dueAt = instantOf(due, USUAL_DUE_TIME, event.zone)?.toISOString() ?? null
    const provisionalYears = steps.flatMap((step) => (step.step === "provisional" ? step.years : []))
    return [{ ...fixed, dueAt, provisionalYears, steps: steps.filter(({ step }) => step !== "provisional") }]
  }
  const asked = new Set<string>()
  const works = (day: string): boolean => {
    asked.add(day)
    return worksFor(event, ownDays)(day)
  }
  const readings = readingsOf(written, { now, zone: event.zone, works, anchor: spanOf(countedFrom, context) })
  const years = [...new Set([...asked].flatMap((day) => provisionalYears(day, day, ownDays)))].sort()
  const { origin, shift, time } = written.phrase.from
  const isRelative = origin?.kind === "anchor" && countedFrom === meetingId
  const isDistance = !time && !shift?.wholeDay && (shift?.period?.unit ?? "minutes") === "minutes"
  const leadFor = (due: Date): LeadTime | null =>
    isRelative ? leadGiving(due, { ...fixed, meetingId }, isDistance ? "minutes" : "dayAndTime", context) : null
  const deadlineOf = (due: Date, start?: Date): Deadline => ({
    ...(leadFor(due) ?? fixed),
    dueAt: due.toISOString(),
    ...(start && { startsAt: start.toISOString() }),
    provisionalYears: years,
  })
  return readings.flatMap(({ from, to }) => {
    const at = instantOfMoment(to ?? from, event.zone)
    if (!at || !isHours(phrase)) return at ? deadlineOf(at) : []
    const end = endOfHours(phrase, from, event.zone)
    return end && end > at ? deadlineOf(end, at) : []
  })
}

/** True for a span from one time of day to another: 7:30–10:00, 下午2点到4点. */
const isHours = ({ from, to }: Phrase): boolean =>
  Boolean(from.time?.clock && to?.time?.clock) && to?.origin === null && to.shift === null

/** The first time after `start` that the end of the hours can mean, which may be on the next day. */
function endOfHours({ to }: Phrase, start: Moment, zone: Zone): Date | null {
  if (!to?.time?.clock) return null
  const { hour, minute: past } = to.time.clock
  const hours = hour <= 12 ? [hour % 12, (hour % 12) + 12] : [hour]
  const written = to.time.part ? minutesMeant(to.time) : hours.map((each) => each * 60 + past)
  const minute = [...written, ...written.map((each) => each + DAY)].find((each) => each > (start.minute ?? 0))
  return minute === undefined ? null : instantOfMoment({ ...start, minute }, zone)
}

/** Adds a span of days to a title, because a task holds only its end. Hours are the task's start and deadline. */
export function titleWithSpan(title: string, { phrase, words }: WrittenDeadline): string {
  if (!phrase.to || isHours(phrase) || title === "") return title
  return withRemark(title, words, isAlphabetic(title) ? "en" : "zh-CN")
}
