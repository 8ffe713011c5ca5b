import type { AnswerLine } from "@/lib/core/contracts/change"
import { wordsOf } from "@/lib/core/contracts/words"
import { decideDays } from "@/lib/core/events/rules/days"
import { type EventHead, isSmallMeeting, isVisit } from "@/lib/core/events/schema"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { resolveLocalTime } from "@/lib/kernel/clock-change"
import { fromMinutes } from "@/lib/kernel/interval"
import { dayAfter, daysBetween } from "@/lib/kernel/when/days"
import { dayAndTime, dayOf } from "@/lib/kernel/zoned"
import { daysWords } from "@/lib/workflows/publishing/queries/event-days"
import type { Before } from "../rules/before"
import { type MeetingFate, planLastDay } from "../rules/last-day"
import type { WhatHappened } from "../schema"

const say = wordsOf("lateChange")
const MOST_ADDED_DAYS = 7

/** The desk's own part among the answers: the new last day, and what becomes of each meeting. */
export const LAST_DAY = { by: "late-change.days", title: () => say((t) => t("days.title")) }

/** The days on which an event could end instead, the later ones first. A small meeting and a visit change their days on their own pages. */
export function listOtherLastDays(event: EventHead, now: Date): string[] {
  if (isSmallMeeting(event) || isVisit(event)) return []
  const { startsOn, endsOn, zone } = event
  const later = Array.from({ length: MOST_ADDED_DAYS }, (_, index) => dayAfter(endsOn, index + 1))
  const earlier = Array.from({ length: daysBetween(startsOn, endsOn) }, (_, index) => dayAfter(endsOn, -index - 1))
  return [...later, ...earlier].filter((day) => day >= dayOf(now, zone) && decideDays(startsOn, day).ok)
}

const lineOf = ({ id, title, from, fate, options }: MeetingFate, zone: string): AnswerLine => ({
  key: id,
  ...(fate === "cancel" && { tone: "warning" as const }),
  words: say((t, locale) =>
    t("days.meeting", { title, time: dayAndTime(fromMinutes(from), zone, locale), fate: t(`days.fates.${fate}`) }),
  ),
  choice: {
    label: say(() => title),
    value: fate,
    options: options.map((value) => ({ value, label: say((t) => t(`days.fates.${value}`)) })),
  },
})

/** The meetings that move or are cancelled with a new last day, and the lines that offer this. Null for a day or time that cannot be chosen. */
export function supposeLastDay(
  { event, meetings }: Before,
  { day, from }: Extract<WhatHappened, { what: "days" }>,
  chosen: (meetingId: string) => string | undefined,
  now: Date,
): { meetings: MeetingPlan[]; cancelled: MeetingPlan[]; offers: AnswerLine[] } | null {
  const start = from === "" ? null : resolveLocalTime(day, from, event.zone)
  if ((start && !start.ok) || !listOtherLastDays(event, now).includes(day)) return null
  const { fates, moved, cancelled } = planLastDay(event, meetings, {
    lastDay: day,
    start: start ? start.value : null,
    now,
    chosen,
  })
  const heading = { key: "days", words: daysWords(event, { ...event, endsOn: day }) }
  return { meetings: moved, cancelled, offers: [heading, ...fates.map((fate) => lineOf(fate, event.zone))] }
}
