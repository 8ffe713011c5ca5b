import type { Translator } from "next-intl"
import { joinedRoom, roomsKey } from "@/lib/core/meetings/rules/rooms"
import { canJoinOnline, hasJoinDetails, hasSameJoinDetails, JOIN_FIELDS } from "@/lib/kernel/joining/details"
import { listed, numbered, withRemark } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { isInChina } from "@/lib/kernel/office-profile"
import { isSame } from "@/lib/kernel/same"
import {
  dayAndTime,
  dayOf,
  fullDayLabel,
  shortDay,
  spanLabel,
  timeLabel,
  weekdayLabel,
  type Zone,
  zoneLabel,
} from "@/lib/kernel/zoned"
import { type PublishedCall, publishedCalls } from "@/lib/session/itineraries/rules/calls"
import { placeOf } from "@/lib/session/itineraries/rules/diff"
import { isRemoteIn, joinLines } from "@/lib/session/itineraries/rules/online"
import type { Change, PlanSnapshot, SnapshotMeeting } from "@/lib/session/itineraries/schema"
import { namesArrival } from "@/lib/session/letters/rules/small-meeting"
import type { LaterDates } from "@/lib/session/series/schema"
import { laterDatesFollow } from "./later-dates"

/**
 * What somebody is told of a small meeting: come, it has changed, you need not come, it is off. `informed`: it has changed, said to
 * somebody who only works for it and is not asked to answer. `away`: it moves, or a late change has words, for somebody who is on leave.
 */
export const NOTICE_OCCASIONS = ["invited", "changed", "informed", "away", "excused", "cancelled"] as const
export type NoticeOccasion = (typeof NOTICE_OCCASIONS)[number]

/** What a notice says beyond the plan. */
export type NoticeSender = {
  issuer: string
  contactName: string
  contactPhone: string
  arriveEarlyMinutes: number
  /** What `isBeyondOpening` follows the text, which therefore leaves new requirements out. */
  listsChanges?: boolean
  /** The later dates of its series. */
  later?: LaterDates
  /** Names the meeting's files: all of them, or those of these readers. */
  fileLines?: (plan: PlanSnapshot, locale: Locale, readerIds?: readonly string[]) => string[]
}

export const expectedAt = (meeting: SnapshotMeeting | undefined): Set<string> =>
  new Set(
    !meeting || meeting.cancelled ? [] : [...meeting.chair, ...meeting.speak, ...meeting.attend, ...meeting.serve],
  )

/**
 * Who is told what when the plan of a small meeting follows `before`, by participation id. `changes`: how each person's own schedule
 * differs. A new agenda is no part of a schedule, and concerns everybody. People on leave hear only that it moves to other hours or is off.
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
    if (away.has(id)) return changes.get(id)?.some(({ code }) => code === "time_changed") ? "away" : null
    if (!expected.has(id)) return earlier.has(id) ? "excused" : null
    if (!earlier.has(id)) return "invited"
    return concernsAll || (changes.get(id)?.length ?? 0) > 0 ? "changed" : null
  }
  const occasions = new Map<string, NoticeOccasion>()
  for (const { id } of after.people) {
    // A late change has words of its own for those who only work for the meeting.
    const late = away.has(id) ? "away" : expected.has(id) ? "changed" : "informed"
    const occasion = occasionOf(id) ?? (changes.get(id)?.some(({ code }) => code === "late_change") ? late : null)
    if (occasion) occasions.set(id, occasion)
  }
  return occasions
}

/** Venue and room of a meeting; "" without a room. */
export function placeIn({ rooms }: PlanSnapshot, meeting: SnapshotMeeting): string {
  const room = joinedRoom(meeting, rooms)
  return room ? placeOf({ venue: room.venueName, room: room.name }) : ""
}

/** Where a sentence says that a meeting is: for this reader, or else for most of its people. "" while that is open. */
export const placeFor = (
  plan: PlanSnapshot,
  meeting: SnapshotMeeting,
  t: Translator<"notices">,
  readerId = "",
): string => (isRemoteIn(plan, meeting, readerId) ? t("meeting.placeOnline") : placeIn(plan, meeting))

/** Whether a change has to be named beside the first sentence of a notice, which has the meeting's start, place and link. */
export const isBeyondOpening = (change: Change): boolean =>
  change.code === "time_changed"
    ? change.startsAt === change.beforeStartsAt
    : ["meeting_renamed", "dress_changed", "note_changed"].includes(change.code)

type Wording = { readonly locale: Locale; readonly t: Translator<"notices"> }

/** "3月9日（周二）9:00", or "当天15:00" on the day of `beside`. */
export function whenWords(instant: Date, zone: Zone, { locale, t }: Wording, beside?: Date): string {
  const time = timeLabel(instant, zone, locale).replace(/^0/, "")
  return beside && dayOf(beside, zone) === dayOf(instant, zone)
    ? t("meeting.sameDay", { time })
    : t("meeting.when", { day: shortDay(instant, zone, locale), weekday: weekdayLabel(instant, zone, locale), time })
}

/** When somebody who comes for some agenda items only has to be there. Undefined for everybody else. */
export function findOwnCall(
  { event, meetings: [meeting] }: PlanSnapshot,
  readerId: string,
  locale?: Locale,
): PublishedCall | undefined {
  return meeting && publishedCalls(meeting, event.zone, locale).get(readerId)
}

/** Whether the reader is expected at the same hours in both plans. */
export function hasSameHours(before: PlanSnapshot, after: PlanSnapshot, readerId: string): boolean {
  const [was, is] = [before, after].map((plan) => findOwnCall(plan, readerId) ?? plan.meetings[0])
  return was?.startsAt === is?.startsAt && was?.endsAt === is?.endsAt
}

/** Equal for two plans in which the reader attends at the same place, whatever it is called. */
const placeKey = (plan: PlanSnapshot, readerId: string): string | undefined =>
  isRemoteIn(plan, plan.meetings[0], readerId) ? "online" : plan.meetings.map(roomsKey)[0]

/** The sentence that says what has become of the time and the place that people know from `before`. */
function changedOpening(
  before: PlanSnapshot,
  after: PlanSnapshot,
  { title, from, place }: { readonly title: string; readonly from: Date; readonly place: string },
  wording: Wording,
  readerId: string,
): string {
  const { zone } = before.event
  const [old] = before.meetings
  const was = new Date((findOwnCall(before, readerId) ?? old)?.startsAt ?? from)
  const isMoved = was.getTime() !== from.getTime()
  const isElsewhere = placeKey(before, readerId) !== placeKey(after, readerId)
  const [meeting] = after.meetings
  const inPlace = meeting && hasJoinDetails(meeting) && !hasSameJoinDetails(old, meeting) ? "link" : "other"
  const elsewhere = old && meeting && roomsKey(old) === roomsKey(meeting) ? "reader" : "place"
  const what = isMoved ? (isElsewhere ? "both" : "time") : isElsewhere ? elsewhere : inPlace
  const times = { was: whenWords(was, zone, wording), time: whenWords(from, zone, wording, was) }
  return wording.t("meeting.opening.changed", { what, title, place, ...times })
}

/** Whether a meeting has a new agenda, and nothing else that its notice says has changed. */
function hasOnlyNewAgenda(was: SnapshotMeeting | undefined, is: SnapshotMeeting): boolean {
  const rest = ["title", "startsAt", "endsAt", "roomId", ...JOIN_FIELDS, "note", "chair"] as const
  if (!was || is.agenda.length === 0 || isSame(was.agenda, is.agenda)) return false
  return rest.every((key) => isSame(was[key], is[key]))
}

/**
 * Title and text of a notice about a small meeting. The first line is a whole sentence that can be posted alone, and the text can be
 * acted on without opening any page. Those who are told not to come read of the plan that they know.
 */
export function meetingNoticeWords(
  occasion: NoticeOccasion,
  { before, after }: { readonly before: PlanSnapshot | null; readonly after: PlanSnapshot },
  sender: NoticeSender,
  wording: Wording & { readonly changes: Translator<"changes"> },
  /** The one reader, who may join by link, or be invited for some items only and read their own times. */
  readerId = "",
): { title: string; body: string } {
  const { locale, t } = wording
  const isCalledOff = occasion === "excused" || occasion === "cancelled"
  const plan = isCalledOff ? (before ?? after) : after
  const [meeting] = plan.meetings
  if (!meeting?.startsAt || !meeting.endsAt) return { title: plan.event.title, body: t("meeting.timeOpen") }
  const { zone } = plan.event
  const calls = publishedCalls(meeting, zone, locale)
  const ownCall = calls.get(readerId)
  const from = new Date(ownCall?.startsAt ?? meeting.startsAt)
  const { address = "" } = plan.rooms.find(({ id }) => id === meeting.roomId) ?? {}
  const isRemote = isRemoteIn(plan, meeting, readerId)
  const expected = expectedAt(meeting)
  const online = isRemote ? [] : plan.people.filter(({ id }) => expected.has(id) && isRemoteIn(plan, meeting, id))
  const place = placeFor(plan, meeting, t, readerId) || t("meeting.placeOpen")
  const chairs = plan.people.filter(({ id }) => meeting.chair.includes(id)).map(({ name }) => name)
  const agenda = numbered(
    meeting.agenda.map(({ title, speaker }) => (speaker ? t("meeting.reported", { title, speaker }) : title)),
  )
  const called = plan.people.flatMap(({ id, name, forUnit }) => {
    const call = calls.get(id)
    // The notice calls a unit, whomever it has named since.
    return call && !ownCall ? withRemark(forUnit || name, call.text, locale) : []
  })
  const movesOnLeave = occasion === "away" && before !== null && before.meetings[0]?.startsAt !== meeting.startsAt
  const wordedAs = occasion === "informed" || movesOnLeave ? "changed" : occasion
  const hours = `${fullDayLabel(from, zone, locale)} ${spanLabel(from, new Date(ownCall?.endsAt ?? meeting.endsAt), zone, locale)}`
  const namesFiles =
    occasion === "invited" || (occasion === "changed" && !isSame(before?.meetings[0]?.agenda, meeting.agenda))
  const details = [
    // Whoever joins online may be in another zone. China has one.
    t("meeting.hours", {
      time: canJoinOnline(meeting) && !isInChina() ? withRemark(hours, zoneLabel(from, zone, locale), locale) : hours,
    }),
    wordedAs === "changed" ? t("published.place", { place }) : "",
    address && !isRemote ? t("meeting.address", { address }) : "",
    ...joinLines(meeting, wording.changes),
    online.length > 0
      ? t("meeting.online", {
          names: listed(
            online.map(({ name }) => name),
            locale,
          ),
        })
      : "",
    chairs.length > 0 ? t("meeting.chair", { names: listed(chairs, locale) }) : "",
    ...(agenda.length > 0 ? [t("meeting.agenda"), ...agenda] : []),
    ...new Set(called),
    ownCall && occasion !== "invited" ? t("meeting.ownItems", { items: ownCall.titles }) : "",
    ...((namesFiles && sender.fileLines?.(plan, locale, ownCall && [readerId])) || []),
    sender.listsChanges && occasion === "changed" && before?.meetings[0]?.note !== meeting.note ? "" : meeting.note,
    !ownCall && !isRemote && sender.arriveEarlyMinutes > 0 && !namesArrival(meeting.note)
      ? t("meeting.early", { minutes: sender.arriveEarlyMinutes })
      : "",
  ]
  const contact = `${sender.contactName} ${sender.contactPhone}`.trim()
  const [old] = before?.meetings ?? []
  const isAsBefore =
    before !== null && isRemoteIn(before, old, readerId) === isRemote && hasSameHours(before, after, readerId)
  const isPart = ownCall !== undefined || (before !== null && findOwnCall(before, readerId) !== undefined)
  const part = isPart ? t("meeting.part", { title: meeting.title }) : meeting.title
  const kind = wordedAs === "changed" && isAsBefore && hasOnlyNewAgenda(old, meeting) ? "agenda" : wordedAs
  const lines = [
    kind === "changed"
      ? changedOpening(before ?? after, after, { title: part, from, place }, wording, readerId)
      : ownCall && kind === "invited"
        ? t("meeting.called", {
            title: meeting.title,
            time: whenWords(from, zone, wording),
            place,
            items: ownCall.titles,
          })
        : t(`meeting.opening.${kind}`, { title: meeting.title, time: whenWords(from, zone, wording), place }),
    ...(kind === "changed" && before && sender.later
      ? laterDatesFollow(before, meeting, sender.later, place, wording)
      : []),
    occasion === "invited" && called.length > 0 ? t("meeting.someCalled") : "",
    movesOnLeave ? t("meeting.stillAway") : "",
    ...(isCalledOff || occasion === "away" ? [] : details),
    ...(sender.later?.lines ?? []),
    contact && t("meeting.contact", { contact }),
    sender.issuer,
  ]
  return {
    title: t(`meeting.title.${kind}`, { when: dayAndTime(from, zone, locale) }),
    body: lines.filter((line) => line !== "").join("\n"),
  }
}
