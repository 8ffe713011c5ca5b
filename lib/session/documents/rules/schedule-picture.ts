import { markInName } from "@/lib/kernel/secret-marks"
import { dayLabel, dayOf } from "@/lib/kernel/zoned"
import type { SnapshotMeeting } from "@/lib/session/itineraries/schema"
import type { SchedulePicture } from "../schema"
import { ems } from "./fit"
import { headOf, type Paper } from "./paper"
import { scheduleDocument } from "./schedule"

/** Characters on one line of the picture. */
const LINE_EMS = 19
/** Lines of type. A chat shrinks a longer picture of several days until it cannot be read, and a much longer one cannot be drawn. */
const MOST_LINES = { whole: 90, day: 330 } as const

const ADDRESS_OR_PHONE = /https?:\/\/[!-~]+|(?<!\d)(?:1[3-9]\d[ -]?\d{4}[ -]?\d{4}|0\d{2,3}-\d{7,8})(?!\d)/g
const posted = (text: string): string => text.replace(ADDRESS_OR_PHONE, "…")

/** Whether a title is kept from papers that anybody may see. */
export const isWithheld = ({ isRestricted }: Paper, title: string): boolean =>
  Boolean(isRestricted || markInName(title))

const dayOfMeeting = ({ plan }: Paper, { startsAt }: SnapshotMeeting): string | null =>
  startsAt === null ? null : dayOf(new Date(startsAt), plan.event.zone)

function linesOf({ head, days, rooms }: SchedulePicture): number {
  const texts = [
    head.title,
    ...days.flatMap(({ title, rows }) => [title, ...rows.flatMap((row) => [row.time, row.title, row.place])]),
    ...rooms.flatMap(({ titles, rows }) => [...titles, ...rows.flatMap(({ who, place }) => [who, place])]),
  ]
  return texts.reduce((sum, text) => sum + Math.ceil(ems(text) / LINE_EMS), 0)
}

/**
 * 日程图片: the times, titles and places of one day, or of all, for a group. It has no people, notes or agendas. Of a restricted meeting, and
 * one whose title is marked as secret, it has time and place only. Null when nothing has a time on that day, or when the picture would be too long.
 */
export function schedulePicture(paper: Paper, day?: string): SchedulePicture | null {
  const { plan, t } = paper
  const titleOf = (title: string): string => (isWithheld(paper, title) ? t("picture.untitled") : posted(title))
  // The table of rooms may name a group, but no person.
  const groupIn = ({ scopeText }: SnapshotMeeting): string =>
    plan.groups.find(({ name }) => scopeText.startsWith(name))?.name ?? ""
  const meetings = plan.meetings
    .filter((meeting) => day === undefined || [null, day].includes(dayOfMeeting(paper, meeting)))
    .map((meeting) => ({ ...meeting, title: titleOf(meeting.title), scopeText: groupIn(meeting) }))
  const schedule = scheduleDocument({ ...paper, plan: { ...plan, meetings } })
  const event = titleOf(plan.event.title)
  const days = schedule.days
    .filter(({ rows }) => rows.some(({ time }) => time !== ""))
    .map(({ title, rows }) => ({
      title,
      rows: rows.map((row) => ({
        time: row.time && `${row.part} ${row.time}`,
        // The title of a small meeting is that of its event.
        title: paper.small && row.title === event ? "" : row.title,
        place: posted(row.place),
        depth: row.depth,
        cancelled: row.cancelled,
      })),
    }))
  const rooms = schedule.rooms.map(({ titles, rows }) => ({
    titles,
    rows: rows.map(({ who, place }) => ({ who, place: posted(place) })),
  }))
  const picture = {
    head: headOf(paper, t("picture.title", { event }), ""),
    days,
    rooms,
    roomsTitle: schedule.roomsTitle,
  }
  return days.length > 0 && linesOf(picture) <= MOST_LINES[days.length > 1 ? "whole" : "day"] ? picture : null
}

/** The pictures that there are: that of the whole schedule, which has no `day`, and where it has several days, one of each. */
export function schedulePictures(paper: Paper): { day?: string; label: string }[] {
  const { plan, locale, t } = paper
  const starts = new Map(plan.meetings.map((meeting) => [dayOfMeeting(paper, meeting), meeting.startsAt]))
  const days = [...starts]
    .flatMap(([day, at]) => (day && at ? [{ day, label: dayLabel(new Date(at), plan.event.zone, locale) }] : []))
    .sort((a, b) => a.day.localeCompare(b.day))
  const all: ReturnType<typeof schedulePictures> =
    days.length > 1 ? [{ label: t("picture.whole") }, ...days] : [{ label: "PNG" }]
  return all.filter(({ day }) => schedulePicture(paper, day) !== null)
}
