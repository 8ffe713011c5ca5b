import type { Translator } from "next-intl"
import { seatValues } from "@/lib/core/venues/rules/seat-name"
import type { SeatName } from "@/lib/core/venues/schema/seat-name"
import { listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { textIn } from "@/lib/kernel/worded"
import { dayAndTime, dayLabel, dayOf, spanLabel } from "@/lib/kernel/zoned"
import type { Change, ItineraryEntry } from "../schema"

export type ChangeParts = {
  /** The title of the meeting, with its day if `starts` was given; "" when the change concerns the person. */
  title: string
  /** 座位, 时间, 地点 …, or the whole sentence when there are no values to compare. */
  label: string
  before: string | null
  after: string | null
}

/** "3排5座", "主席台1排9座", "3桌5座" / "Row 3, Seat 5". */
export const seatWords = (seat: SeatName, t: Translator<"changes">): string =>
  t(seat.section === "" ? "seat" : "seatInSection", seatValues(seat))

/** "第2项“政府工作报告”". */
export const speechWords = (
  items: readonly { number: number; title: string }[],
  t: Translator<"changes">,
  locale: Locale,
): string =>
  listed(
    items.map((item) => t("speech", item)),
    locale,
  )

/** "Ann Lee is speaking in place of Bob Day". */
export const stageWords = (
  { role, joined, left }: Extract<Change, { code: "stage_changed" }>,
  t: Translator<"changes">,
  locale: Locale,
): string =>
  t(`stage.${left.length === 0 ? "joined" : joined.length === 0 ? "left" : "replaced"}`, {
    role,
    joined: listed(joined, locale),
    left: listed(left, locale),
    count: joined.length || left.length,
  })

/** When each meeting of the person begins now, by id, so that a change can say the day. */
export type MeetingStarts = ReadonlyMap<string, string>

export const startsOf = (entries: readonly ItineraryEntry[]): MeetingStarts =>
  new Map(entries.map(({ meetingId, startsAt }) => [meetingId, startsAt]))

/** Changes whose values name the day. */
const DATED: readonly Change["code"][] = ["meeting_added", "meeting_removed", "meeting_cancelled", "speech_changed"]

/**
 * A change in parts: its subject, the old and the new value. For pages that strike out the old value. With `starts` the day
 * of the meeting stands before its title, unless a value names it.
 */
export function changeParts(
  change: Change,
  t: Translator<"changes">,
  zone: string,
  locale: Locale,
  starts?: MeetingStarts,
): ChangeParts {
  const parts = plainParts(change, t, zone, locale)
  const start = "meetingId" in change && !DATED.includes(change.code) ? starts?.get(change.meetingId) : undefined
  const moved =
    change.code === "time_changed" &&
    dayOf(new Date(change.beforeStartsAt), zone) !== dayOf(new Date(change.startsAt), zone)
  if (!start || moved) return parts
  return { ...parts, title: `${dayLabel(new Date(start), zone, locale)} ${parts.title}`.trim() }
}

function plainParts(change: Change, t: Translator<"changes">, zone: string, locale: Locale): ChangeParts {
  if (change.code === "late_change")
    return { title: "", label: textIn(change.words, locale), before: null, after: null }
  if (change.code === "link_changed")
    return { title: change.title, label: t(change.code, { news: change.news }), before: null, after: null }
  if (change.code === "stage_changed")
    return { title: change.title, label: stageWords(change, t, locale), before: null, after: null }
  const when = (iso: string): string => dayAndTime(new Date(iso), zone, locale)
  const compare = (title: string, before: string, after: string): ChangeParts => {
    const none = t("none")
    return { title, label: t(change.code), before: before || none, after: after || none }
  }
  switch (change.code) {
    case "person_added":
    case "person_removed":
      return { title: "", label: t(change.code), before: null, after: null }
    case "meeting_added":
      return {
        title: change.title,
        label: t(change.open ? "openToAll" : change.code),
        before: null,
        after: `${when(change.startsAt)} ${change.remote ? t("online") : change.room}`.trim(),
      }
    case "meeting_removed":
    case "meeting_cancelled":
      return { title: change.title, label: t(change.code), before: when(change.startsAt), after: null }
    case "meeting_renamed":
      return compare("", change.before, change.title)
    case "time_changed":
      return compare(change.title, ...spans(change, zone, locale))
    case "room_changed":
      return compare(
        change.title,
        change.wasRemote ? t("online") : change.before,
        change.remote ? t("online") : change.room,
      )
    case "seat_given":
      return { title: change.title, label: t(change.code), before: null, after: seatWords(change.seat, t) }
    case "seat_withdrawn":
      return { title: change.title, label: t(change.code), before: seatWords(change.before, t), after: null }
    case "seat_changed":
      return compare(change.title, seatWords(change.before, t), seatWords(change.seat, t))
    case "role_changed":
      return compare(change.title, t(`roles.${change.before}`), t(`roles.${change.role}`))
    case "speech_changed":
      return {
        title: `${when(change.startsAt)} ${change.title}`.trim(),
        label: t(
          change.before.length === 0 ? "speech_given" : change.items.length === 0 ? "speech_withdrawn" : change.code,
        ),
        before: speechWords(change.before, t, locale) || null,
        after: speechWords(change.items, t, locale) || null,
      }
    case "dress_changed":
      return compare(change.title, change.before, change.dress)
    case "note_changed":
      return compare(change.title, change.before, change.note)
  }
}

/** Includes the day only when it changes. */
function spans(change: Extract<Change, { code: "time_changed" }>, zone: string, locale: Locale): [string, string] {
  const from = new Date(change.startsAt)
  const to = new Date(change.endsAt)
  const oldFrom = new Date(change.beforeStartsAt)
  const oldTo = new Date(change.beforeEndsAt)
  const old = spanLabel(oldFrom, oldTo, zone, locale)
  const fresh = spanLabel(from, to, zone, locale)
  if (dayOf(from, zone) === dayOf(oldFrom, zone)) return [old, fresh]
  return [`${dayLabel(oldFrom, zone, locale)} ${old}`, `${dayLabel(from, zone, locale)} ${fresh}`]
}

/** A change as one line of text: "第一次全体会议：座位 3排5座 → 4排2座". For mails, printouts and lists. */
export function changeWords(
  change: Change,
  t: Translator<"changes">,
  zone: string,
  locale: Locale,
  starts?: MeetingStarts,
): string {
  const { title, label, before, after } = changeParts(change, t, zone, locale, starts)
  if (change.code === "speech_changed") {
    const news = before === null ? "given" : after === null ? "lost" : "changed"
    return t("speechSentence", { news, meeting: change.title ? title : t("thisMeeting"), items: after ?? before ?? "" })
  }
  const compared = before !== null && after !== null ? `${before} → ${after}` : (after ?? before ?? "")
  return t(title === "" ? "line" : "lineOfMeeting", { title, what: compared === "" ? label : `${label} ${compared}` })
}
