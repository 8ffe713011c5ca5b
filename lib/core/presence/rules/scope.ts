import { instantOf, type Zone } from "@/lib/kernel/zoned"
import type { LeavePart } from "../schema"

/** A part of an event somebody may be away from: a meeting, wherever it is moved, or a span of time. */
type LeaveSpan = { readonly meetingId: null; readonly from: Date; readonly to: Date }
export type PartScope = LeaveSpan | { readonly meetingId: string; readonly from: null; readonly to: null }
/** What an answer about coming covers: a part of the event, or all of it. */
export type PresenceScope = PartScope | { readonly meetingId: null; readonly from: null; readonly to: null }
export const WHOLE_EVENT = { meetingId: null, from: null, to: null } as const

/** The scope of a stored row. */
export const scopeOf = ({ meetingId, from, to }: { [K in keyof PresenceScope]: PresenceScope[K] }): PresenceScope =>
  meetingId !== null ? { meetingId, from: null, to: null } : from && to ? { meetingId, from, to } : WHOLE_EVENT

/** The part of the event an answer is about; null when it is about all of it. */
export const partOf = (scope: PresenceScope): PartScope | null =>
  scope.meetingId !== null || scope.from !== null ? scope : null

/** Where a morning ends, as offices count. */
const NOON = "12:00"

/** A day, or half of it, in the event's zone. Null for a day that does not exist. */
export function leaveSpan(part: "day" | "morning" | "afternoon", day: string, zone: Zone): LeaveSpan | null {
  const from = instantOf(day, part === "afternoon" ? NOON : "00:00", zone)
  const to = instantOf(day, part === "morning" ? NOON : "24:00", zone)
  return from && to ? { meetingId: null, from, to } : null
}

/** What a choice covers. Null for a day outside the event; whether the event has the meeting is for the caller to ask. */
export function scopeOfPart(
  part: LeavePart,
  { startsOn, endsOn, zone }: { startsOn: string; endsOn: string; zone: Zone },
): PresenceScope | null {
  if (part.part === "event") return WHOLE_EVENT
  if (part.part === "meeting") return { meetingId: part.meetingId, from: null, to: null }
  return part.day >= startsOn && part.day <= endsOn ? leaveSpan(part.part, part.day, zone) : null
}

/** Which part of a day a span is; null for any other span. */
export function partOfSpan(from: Date, to: Date, day: string, zone: Zone): "day" | "morning" | "afternoon" | null {
  const parts = ["day", "morning", "afternoon"] as const
  const same = (part: (typeof parts)[number]): boolean => {
    const span = leaveSpan(part, day, zone)
    return span?.from.getTime() === from.getTime() && span.to.getTime() === to.getTime()
  }
  return parts.find(same) ?? null
}

export type Held = { readonly meetingId: string; readonly startsAt: Date | null }
/** A meeting, or a moment. */
export type Occasion = Held | Date

/**
 * Whether an answer for this scope covers the meeting. A meeting belongs to the half of the day in which it begins. One
 * without a time is covered by no span.
 */
export function scopeCovers(scope: PresenceScope, occasion: Occasion): boolean {
  const { meetingId, startsAt } = occasion instanceof Date ? { meetingId: null, startsAt: occasion } : occasion
  if (scope.meetingId !== null) return scope.meetingId === meetingId
  return scope.from === null || (startsAt !== null && scope.from <= startsAt && startsAt < scope.to)
}

/** A choice in the form for leave. `value` is read by `leavePart` (lib/core/notices/schema.ts). */
type LeaveChoice = {
  readonly value: string
  readonly part: LeavePart["part"]
  readonly title: string
  readonly startsAt: Date
}
export type LeaveDay = { readonly day: string; readonly choices: readonly LeaveChoice[] }

/**
 * What somebody can still ask leave for: of each day the day, its halves if there are meetings in both, and each meeting
 * that has not ended.
 */
export function leaveChoices(
  days: readonly {
    day: string
    meetings: readonly { meetingId: string; title: string; startsAt: Date; endsAt: Date }[]
  }[],
  zone: Zone,
  now: Date,
): LeaveDay[] {
  return days.flatMap(({ day, meetings }): LeaveDay[] => {
    const open = meetings.filter((meeting) => meeting.endsAt > now)
    const first = open[0]
    if (!first) return []
    const halves = (["morning", "afternoon"] as const).filter((part) => {
      const span = leaveSpan(part, day, zone)
      return span !== null && open.some((meeting) => scopeCovers(span, meeting))
    })
    const spans = halves.length === 2 ? (["day", ...halves] as const) : (["day"] as const)
    return [
      {
        day,
        choices: [
          ...spans.map((part) => ({ value: `${part}:${day}`, part, title: "", startsAt: first.startsAt })),
          ...open.map(({ meetingId, title, startsAt }) => ({
            value: `meeting:${meetingId}`,
            part: "meeting" as const,
            title,
            startsAt,
          })),
        ],
      },
    ]
  })
}
