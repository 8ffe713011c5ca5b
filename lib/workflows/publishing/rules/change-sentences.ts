import type { Translator } from "next-intl"
import { findGroupSlots } from "@/lib/core/meetings/rules/group-slots"
import { roomsKey } from "@/lib/core/meetings/rules/rooms"
import { withRemark } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { oncePer } from "@/lib/kernel/recent"
import { dayOf, shortDay, timeLabel } from "@/lib/kernel/zoned"
import { publishedCalls } from "@/lib/session/itineraries/rules/calls"
import { changeWords, seatWords, stageWords } from "@/lib/session/itineraries/rules/change-words"
import { isRemoteIn, joinText } from "@/lib/session/itineraries/rules/online"
import type { Change, PlanSnapshot, SeatLabel, SnapshotMeeting } from "@/lib/session/itineraries/schema"
import type { NewsLine } from "../schema/news"
import { placeFor, placeIn, whenWords } from "./meeting-notice"

type Wording = { readonly locale: Locale; readonly t: Translator<"notices">; readonly changes: Translator<"changes"> }

/** How one fact of one person differs between the plan that they heard of and the present one. */
export type FactChange = {
  readonly participationId: string
  readonly changes: readonly Change[]
  readonly before: PlanSnapshot
  readonly after: PlanSnapshot
}

const dayOfMeeting = ({ startsAt }: SnapshotMeeting, zone: string): string =>
  startsAt ? dayOf(new Date(startsAt), zone) : ""
const timing = (meeting?: SnapshotMeeting): string => `${meeting?.startsAt} ${meeting?.endsAt} ${meeting?.cancelled}`

/** A title says who is meant only if all meetings of that title and day are moved or cancelled alike. */
function clearTitle(
  was: SnapshotMeeting,
  is: SnapshotMeeting,
  { before, after, changes }: FactChange,
  locale: Locale,
): string {
  const { zone } = after.event
  const isOfTime = changes.every(({ code }) => code === "time_changed" || code === "meeting_cancelled")
  const isAmbiguous = before.meetings.some(
    (other) =>
      other.id !== was.id &&
      other.title === was.title &&
      !other.cancelled &&
      dayOfMeeting(other, zone) === dayOfMeeting(was, zone) &&
      !(
        isOfTime &&
        (other.startsAt !== was.startsAt || timing(after.meetings.find(({ id }) => id === other.id)) === timing(is))
      ),
  )
  return isAmbiguous ? withRemark(is.title, is.scopeText || placeIn(before, was), locale) : is.title
}

const slotsOf = oncePer((plan: PlanSnapshot) => findGroupSlots(plan.meetings))

/** The title of the meeting's slot, if all its groups are moved in time or cancelled alike. */
function sharedTitle(is: SnapshotMeeting, { before, after, changes }: FactChange): string | undefined {
  if (changes.some(({ code }) => code !== "time_changed" && code !== "meeting_cancelled")) return undefined
  const slot = slotsOf(before).get(is.id)
  const isAlike = slot?.members.every(({ meeting }) => {
    const present = after.meetings.find(({ id }) => id === meeting.id)
    return timing(present) === timing(is) && present && roomsKey(present) === roomsKey(meeting)
  })
  return isAlike ? slot?.title : undefined
}

const roleIn = ({ chair, speak, serve }: SnapshotMeeting, id: string): string =>
  chair.includes(id) ? "CHAIR" : speak.includes(id) ? "SPEAK" : serve.includes(id) ? "SERVE" : "ATTEND"

/** Whether the changes of this meeting are worded in another way for this person than for the others. */
export const hasOwnWording = (meeting: SnapshotMeeting | undefined, id: string): boolean =>
  meeting !== undefined &&
  (roleIn(meeting, id) !== "ATTEND" || (meeting.calls ?? []).some(({ participationId }) => participationId === id))

/** Whether this meeting is cancelled, and the person had signed up for it. */
export const hasLostChoice = ({ participationId, changes, before }: FactChange, meetingId: string): boolean =>
  changes.some(({ code }) => code === "meeting_cancelled") &&
  before.meetings.some(({ id, live }) => id === meetingId && live?.signedUp.includes(participationId))

/** The person's seat at a table, in a meeting that is new to them. */
export function findNewTableSeat({ participationId, changes, after }: FactChange): SeatLabel | undefined {
  const added = changes.find((change) => change.code === "meeting_added")
  const plan = added && after.seating.find(({ meetingId }) => meetingId === added.meetingId)
  return plan?.seats.find((seat) => seat.at === "table" && seat.participationId === participationId)
}

const OF_MEETING = [
  "time_changed",
  "room_changed",
  "meeting_cancelled",
  "link_changed",
  "meeting_renamed",
  "dress_changed",
  "note_changed",
]

/** Words the changes of one fact as a clerk would write them. */
export function changeSentences(fact: FactChange, wording: Wording, choosesAgain = false): Omit<NewsLine, "factId"> {
  const { participationId: id, changes, before, after } = fact
  const { locale, t } = wording
  const { zone } = after.event
  const meetingId = changes[0] && "meetingId" in changes[0] ? changes[0].meetingId : ""
  const [old, present] = [before, after].map(({ meetings }) =>
    meetings.find((meeting) => meeting.id === meetingId && meeting.startsAt),
  )
  const was = old ?? present
  const is = present ?? old
  if (!was || !is) return { text: t("changes.unlisted", { event: after.event.title }), isPrivate: true }
  const [oldCall, call] = [was, is].map((meeting) => publishedCalls(meeting, zone, locale).get(id))
  const oldStart = new Date(oldCall?.startsAt ?? was.startsAt ?? 0)
  const start = new Date(call?.startsAt ?? is.startsAt ?? 0)
  const clock = (instant: Date): string => timeLabel(instant, zone, locale).replace(/^0/, "")
  const has = (code: Change["code"]): boolean => changes.some((change) => change.code === code)
  const isMoved = has("time_changed") && +oldStart !== +start
  const values = {
    title: clearTitle(was, is, fact, locale),
    day: shortDay(start, zone, locale),
    time: whenWords(start, zone, wording),
    was: whenWords(oldStart, zone, wording),
    place: placeFor(after, is, t, id) || t("meeting.placeOpen"),
    elsewhere: String(has("room_changed")),
  }
  const move = (): string => {
    const hasSwitched = roomsKey(was) === roomsKey(is) && isRemoteIn(before, was, id) !== isRemoteIn(after, is, id)
    if (!isMoved) return t(hasSwitched ? "changes.switched" : "changes.elsewhere", values)
    if (dayOf(start, zone) !== dayOf(oldStart, zone)) return t("changes.otherDay", values)
    return t("changes.sameDay", { ...values, from: clock(oldStart), to: clock(start), later: String(start > oldStart) })
  }
  const sentenceOf = (change: Change): string => {
    switch (change.code) {
      case "time_changed": {
        const end = new Date(change.endsAt)
        const oldEnd = Date.parse(change.beforeEndsAt)
        return +end === oldEnd || +end - +start === oldEnd - +oldStart
          ? ""
          : t("changes.end", { ...values, end: whenWords(end, zone, wording, start) })
      }
      case "room_changed":
        return ""
      case "link_changed":
        // Going online, or coming back from it, says enough.
        return change.news !== "changed" && isRemoteIn(before, was, id) !== isRemoteIn(after, is, id)
          ? ""
          : t("changes.link", { ...values, news: change.news })
      case "meeting_added": {
        const billed = is.moderate?.includes(id) ? "MODERATE" : roleIn(is, id)
        return t("changes.invited", { ...values, role: change.open ? "OPEN" : billed })
      }
      case "meeting_removed":
        return t(present ? "changes.excused" : "changes.cancelled", values)
      case "meeting_cancelled":
        return t("changes.cancelled", values)
      case "meeting_renamed":
        return t("changes.renamed", { ...values, before: change.before })
      case "dress_changed":
        return t("changes.dress", { ...values, dress: change.dress || "none" })
      case "note_changed":
        return t("changes.note", { ...values, note: change.note || "none" })
      case "role_changed":
        return is.open && change.role === "ATTEND"
          ? t("changes.roleEnded", { ...values, before: change.before })
          : t("changes.role", { ...values, role: change.role, before: change.before })
      case "stage_changed":
        return t("changes.stage", { ...values, what: stageWords(change, wording.changes, locale) })
      case "seat_given":
      case "seat_changed":
        return t("changes.seat", { ...values, seat: seatWords(change.seat, wording.changes), news: change.code })
      case "seat_withdrawn":
        return t("changes.noSeat", values)
      default:
        return changeWords(change, wording.changes, zone, locale)
    }
  }
  const rest = changes.map(sentenceOf).filter(Boolean)
  if (choosesAgain) rest.push(t("changes.chooseAgain"))
  const seat = findNewTableSeat(fact)
  if (seat) rest.push(sentenceOf({ code: "seat_given", meetingId, title: is.title, seat }))
  // The address comes last, so that no punctuation follows it.
  const needsLink = has("link_changed") || has("meeting_added") || (has("room_changed") && isRemoteIn(after, is, id))
  const link = needsLink ? joinText(is, wording.changes) : ""
  if (link) rest.push(link)
  const joined = (sentences: string[]): string =>
    sentences.reduce((first, second) => t("changes.both", { first, second }))
  const moves = isMoved || has("room_changed")
  const text = joined(moves ? [move(), ...rest] : rest)
  const restated = moves ? joined([t("changes.restated", values), ...rest]) : undefined
  // An event's group chat also has people who are not invited to this meeting, and who attend it in another way.
  const hasOwnPlace = isRemoteIn(before, was, id) || isRemoteIn(after, is, id)
  // Those in the room need not be told new joining details one by one.
  if (link && !hasOwnPlace && changes.every(({ code }) => code === "link_changed"))
    return { text, forGroup: joined(changes.map(sentenceOf)) }
  if (link || (has("room_changed") && hasOwnPlace)) return { text, restated, isPrivate: true }
  if (oldCall || call) return { text, restated }
  // A conference's speaker may not be in the attendees' group chat, and the session cannot do without them.
  if (is.live && (is.speak.includes(id) || is.moderate?.includes(id))) return { text, restated, isPrivate: true }
  if (!present || changes.every(({ code }) => OF_MEETING.includes(code)))
    return { text, restated, forGroup: text.replaceAll(values.title, (own) => sharedTitle(is, fact) ?? own) }
  const isNewToAll = has("meeting_added") && (!old || old.cancelled) && roleIn(is, id) === "ATTEND"
  const people = is.open ? "open" : is.scopeText
  return { text, forGroup: isNewToAll && people ? t("changes.added", { ...values, people }) : undefined }
}

/** The kinds of change that a subject names, the weightiest first. */
const HEADLINES = [
  "meeting_cancelled",
  "meeting_removed",
  "meeting_added",
  "time_changed",
  "room_changed",
  "link_changed",
  "seat_changed",
  "seat_given",
] as const

/** The change of one meeting in a few words. */
export function changeHeadline({ changes }: FactChange, t: Translator<"notices">): string | undefined {
  const [first] = changes
  if (!first || !("title" in first)) return undefined
  const codes = HEADLINES.filter((code) => changes.some((change) => change.code === code))
  const what = codes.includes("time_changed") && codes.includes("room_changed") ? "both" : (codes[0] ?? "other")
  return t("mail.headline", { what, title: first.title })
}
