import type { MeetingPlan } from "@/lib/core/meetings/schema"
import type { Zone } from "@/lib/kernel/zoned"
import { clockOn } from "@/lib/schedule/conflicts/rules/clock-days"
import { type BoardDay, isScheduled, type Laned, lanesOf, ofDay, type ScheduledMeeting } from "./board-geometry"

/** The hours shown for every day, in minutes after midnight. */
export type Hours = { from: number; to: number }

const EARLY = 8 * 60
const LATE = 18 * 60

/** 8 to 18 o'clock, extended for earlier or later meetings of any day; full hours. */
export function hoursOf(meetings: readonly MeetingPlan[], days: readonly BoardDay[], zone: Zone): Hours {
  let from = EARLY
  let to = LATE
  for (const day of days)
    for (const meeting of ofDay(meetings, day.from, day.to)) {
      from = Math.min(from, Math.floor(clockOn(day.from, meeting.from, zone) / 60) * 60)
      to = Math.max(to, Math.ceil(clockOn(day.from, meeting.to, zone) / 60) * 60)
    }
  return { from: Math.max(0, from), to: Math.min(1440, to) }
}

/** Parallel meetings under one heading (e.g. all delegations), drawn as one. */
type Bundle = { key: string; parentId: string; from: number; to: number; meetings: readonly ScheduledMeeting[] }
export type WeekColumn = {
  day: BoardDay
  /** `lanes`: how many meetings are side by side at this place. */
  blocks: readonly (Laned & { lanes: number; bundle: Bundle | null })[]
}

/** More parallel meetings than this are drawn as one. */
const TOGETHER = 4

/**
 * The meetings of a day, side by side where they overlap. More than four parallel meetings of one heading are drawn as
 * one.
 */
export function columnOf(meetings: readonly MeetingPlan[], day: BoardDay): WeekColumn {
  const dayMeetings = ofDay(meetings, day.from, day.to)
  const bundles = new Map<string, ScheduledMeeting[]>()
  for (const meeting of dayMeetings) {
    if (meeting.parentId === null) continue
    const key = `${meeting.parentId} ${meeting.from} ${meeting.to}`
    bundles.set(key, [...(bundles.get(key) ?? []), meeting])
  }
  const bundleOf = new Map<string, Bundle>()
  for (const [key, list] of bundles) {
    const [first] = list
    if (list.length < TOGETHER || !first) continue
    bundleOf.set(first.id, { key, parentId: first.parentId ?? "", from: first.from, to: first.to, meetings: list })
  }
  const hidden = new Set([...bundleOf.values()].flatMap((bundle) => bundle.meetings.slice(1).map(({ id }) => id)))
  const shown = dayMeetings.filter((meeting) => !hidden.has(meeting.id)).sort((a, b) => a.from - b.from || a.to - b.to)
  // Overlapping meetings share the width. Others use all of it.
  const clusters: ScheduledMeeting[][] = []
  let until = Number.NEGATIVE_INFINITY
  for (const meeting of shown) {
    if (meeting.from >= until) clusters.push([])
    clusters[clusters.length - 1]?.push(meeting)
    until = Math.max(until, meeting.to)
  }
  const blocks = clusters.flatMap((cluster) => {
    const { blocks: laned, lanes } = lanesOf(cluster)
    return laned.map((tile) => ({ ...tile, lanes, bundle: bundleOf.get(tile.meeting.id) ?? null }))
  })
  return { day, blocks }
}

/** The part of the schedule shown. */
export type WeekFilter = { kind: "all" } | { kind: "venue" | "room" | "group"; id: string }

export const filterKey = (filter: WeekFilter): string => (filter.kind === "all" ? "all" : `${filter.kind}:${filter.id}`)

/** `peopleIn`: whether somebody of this group takes part in the meeting. */
export function filtered(
  meetings: readonly MeetingPlan[],
  filter: WeekFilter,
  venueOf: (roomId: string) => string | undefined,
  peopleIn: (meetingId: string, group: string) => boolean,
): readonly MeetingPlan[] {
  if (filter.kind === "all") return meetings
  return meetings.filter((meeting) => {
    if (!isScheduled(meeting)) return false
    if (filter.kind === "room") return meeting.roomId === filter.id
    if (filter.kind === "venue") return meeting.roomId !== null && venueOf(meeting.roomId) === filter.id
    return peopleIn(meeting.id, filter.id)
  })
}
