import type { Translator } from "next-intl"
import { listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { isSame } from "@/lib/kernel/same"
import { dayAndTime, fullDayLabel, spanLabel } from "@/lib/kernel/zoned"
import { placeOf } from "@/lib/session/itineraries/rules/diff"
import type { Change, PlanSnapshot, SnapshotMeeting } from "@/lib/session/itineraries/schema"

/**
 * What somebody is told of a small meeting: come, it has changed, you need not come, it is off. `informed`: it has changed, said to
 * somebody who only works for it and is not asked to answer.
 */
export const NOTICE_OCCASIONS = ["invited", "changed", "informed", "excused", "cancelled"] as const
export type NoticeOccasion = (typeof NOTICE_OCCASIONS)[number]

/** Whether the notice speaks of the plan that the reader knew, and not of the new one. */
export const isCalledOff = (occasion: NoticeOccasion): boolean => occasion === "excused" || occasion === "cancelled"

/** What a notice says beyond the plan. */
export type NoticeSender = { issuer: string; contactName: string; contactPhone: string; arriveEarlyMinutes: number }

const expectedAt = (meeting: SnapshotMeeting | undefined): Set<string> =>
  new Set(
    !meeting || meeting.cancelled ? [] : [...meeting.chair, ...meeting.speak, ...meeting.attend, ...meeting.serve],
  )

/**
 * Who is told what when the plan of a small meeting follows `before`, by participation id. `changes`: how each person's own schedule
 * differs. A new agenda is no part of a schedule, and concerns everybody. People on leave hear only that it is off.
 */
export function occasionsOf(
  before: PlanSnapshot | null,
  after: PlanSnapshot,
  changes: ReadonlyMap<string, readonly Change[]>,
): Map<string, NoticeOccasion> {
  const [was] = before?.meetings ?? []
  const [is] = after.meetings
  const earlier = expectedAt(was)
  const expected = expectedAt(is)
  const away = new Set(is?.away?.map(({ participationId }) => participationId))
  const concernsAll = !isSame(was?.agenda, is?.agenda)
  const occasionOf = (id: string): NoticeOccasion | null => {
    if (!is || is.cancelled) return earlier.has(id) ? "cancelled" : null
    if (away.has(id)) return null
    if (!expected.has(id)) return earlier.has(id) ? "excused" : null
    if (!earlier.has(id)) return "invited"
    return concernsAll || (changes.get(id)?.length ?? 0) > 0 ? "changed" : null
  }
  const occasions = new Map<string, NoticeOccasion>()
  for (const { id } of after.people) {
    // A late change has words of its own for those who only work for the meeting.
    const late = expected.has(id) || away.has(id) ? "changed" : "informed"
    const occasion = occasionOf(id) ?? (changes.get(id)?.some(({ code }) => code === "late_change") ? late : null)
    if (occasion) occasions.set(id, occasion)
  }
  return occasions
}

/** Venue and room of a meeting; "" without a room. */
export function placeIn({ rooms }: PlanSnapshot, { roomId }: SnapshotMeeting): string {
  const room = rooms.find(({ id }) => id === roomId)
  return room ? placeOf({ venue: room.venueName, room: room.name }) : ""
}

/**
 * Title and text of a notice about the one meeting of `plan`. It can be acted on without opening any page. For those who are told
 * not to come, pass the plan that they know.
 */
export function meetingNoticeWords(
  occasion: NoticeOccasion,
  plan: PlanSnapshot,
  sender: NoticeSender,
  { locale, t }: { locale: Locale; t: Translator<"notices"> },
): { title: string; body: string } {
  const [meeting] = plan.meetings
  if (!meeting?.startsAt || !meeting.endsAt) return { title: plan.event.title, body: t("meeting.timeOpen") }
  const { zone } = plan.event
  const from = new Date(meeting.startsAt)
  const time = `${fullDayLabel(from, zone, locale)} ${spanLabel(from, new Date(meeting.endsAt), zone, locale)}`
  const { address = "" } = plan.rooms.find(({ id }) => id === meeting.roomId) ?? {}
  const place = placeIn(plan, meeting) || t("meeting.placeOpen")
  const chairs = plan.people.filter(({ id }) => meeting.chair.includes(id)).map(({ name }) => name)
  const agenda = meeting.agenda.map(({ title }, index) => `${index + 1}. ${title}`)
  const details = [
    address && t("meeting.address", { address }),
    chairs.length > 0 ? t("meeting.chair", { names: listed(chairs, locale) }) : "",
    ...(agenda.length > 0 ? [t("meeting.agenda"), ...agenda] : []),
    meeting.note,
    sender.arriveEarlyMinutes > 0 ? t("meeting.early", { minutes: sender.arriveEarlyMinutes }) : "",
  ]
  const wordedAs = occasion === "informed" ? "changed" : occasion
  const contact = `${sender.contactName} ${sender.contactPhone}`.trim()
  const lines = [
    t(`meeting.opening.${wordedAs}`, { title: meeting.title, time, place }),
    ...(wordedAs === "invited" || wordedAs === "changed" ? details : []),
    contact && t("meeting.contact", { contact }),
    sender.issuer,
  ]
  return {
    title: t(`meeting.title.${wordedAs}`, { when: dayAndTime(from, zone, locale) }),
    body: lines.filter((line) => line !== "").join("\n"),
  }
}
