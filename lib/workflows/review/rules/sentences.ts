import type { Say } from "next-intl"
import { isOnlineOnly } from "@/lib/core/meetings/rules/remote"
import { joinedRoom, roomsKey } from "@/lib/core/meetings/rules/rooms"
import { roomTitle } from "@/lib/core/venues/rules/room-title"
import { inOnlyOne } from "@/lib/kernel/in-only-one"
import { minutesOrNull } from "@/lib/kernel/interval"
import { hasSameJoinDetails, joinNews } from "@/lib/kernel/joining/details"
import { listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { dayLabel, shortIsoDay, spanLabel } from "@/lib/kernel/zoned"
import type { PlanSnapshot, SnapshotMeeting } from "@/lib/session/itineraries/schema"
import { placeText } from "@/lib/workflows/late-change/rules/place-text"
import type { PlaceOf } from "@/lib/workflows/late-change/schema/lines"
import type { Part } from "../schema"
import type { PlanPair } from "./compare"
import { personVerb } from "./dependencies"

/** `recordOf`: what a late change was, and whom or what it concerned. */
export type Wording = {
  readonly t: Say<"review">
  readonly locale: Locale
  readonly recordOf?: (id: string) => { readonly what: string; readonly subject: string; readonly isUndone: boolean }
}

export function placeIn({ rooms }: PlanSnapshot, meeting: SnapshotMeeting): PlaceOf {
  const { startsAt, endsAt, roomId } = meeting
  const room = joinedRoom(meeting, rooms)
  return { from: minutesOrNull(startsAt), to: minutesOrNull(endsAt), roomId, room: room ? roomTitle(room) : "" }
}

function dayAndSpan(
  { startsAt, endsAt }: SnapshotMeeting,
  zone: string,
  locale: Locale,
): { day: string; span: string } | null {
  if (startsAt === null || endsAt === null) return null
  const start = new Date(startsAt)
  return { day: dayLabel(start, zone, locale), span: spanLabel(start, new Date(endsAt), zone, locale) }
}

function ofPlace(pair: PlanPair, id: string, title: string, { t, locale }: Wording): string {
  const was = pair.meetings.was.get(id)
  const is = pair.meetings.is.get(id)
  const text = (place: PlaceOf): string => placeText(place, pair.is.event.zone, locale, t("parts.noTime"))
  if (!is) return t("parts.deleted", { title })
  const after = placeIn(pair.is, is)
  if (!was) return t("parts.added", { title, place: text(after) })
  if (is.cancelled !== was.cancelled) return t(is.cancelled ? "parts.cancelled" : "parts.restored", { title })
  const before = placeIn(pair.was, was)
  const isSameRoom = roomsKey(was) === roomsKey(is)
  if (before.from === after.from && before.to === after.to) {
    const [from = "", to = ""] = [was, is].map((meeting) => t(isOnlineOnly(meeting) ? "parts.online" : "parts.noRoom"))
    if (!isSameRoom) return t("parts.moved", { title, from: before.room || from, to: after.room || to })
    if (hasSameJoinDetails(was, is)) return t("parts.details", { title })
    return t("parts.link", { title, news: joinNews(was, is) })
  }
  const old = dayAndSpan(was, pair.is.event.zone, locale)
  const fresh = dayAndSpan(is, pair.is.event.zone, locale)
  if (isSameRoom && old && old.day === fresh?.day)
    return t("parts.retimed", { title, day: old.day, from: old.span, to: fresh.span })
  const [from = "", to = ""] = [before, after].map((place) => text(isSameRoom ? { ...place, room: "" } : place))
  return t("parts.moved", { title, from, to })
}

function ofPerson(pair: PlanPair, id: string, name: string, { t }: Wording): string {
  const was = pair.people.was.get(id)
  const is = pair.people.is.get(id)
  if (was && is && was.name !== is.name) return t("parts.renamed", { from: was.name, to: is.name })
  if (was && is && was.groupId !== is.groupId) return t("parts.regrouped", { name, group: is.groupName || "none" })
  if (was && is && was.attendsOnline !== is.attendsOnline)
    return t("parts.attendsOnline", { name, online: String(is.attendsOnline === true) })
  return t(`parts.person.${personVerb(pair, id)}`, { name })
}

/** Who has gained, and who has lost, a place on a meeting's stage. "none" for nobody. */
function recastNames({ meetings, people }: PlanPair, id: string, locale: Locale): { added: string; removed: string } {
  const onStage = (side: "was" | "is"): string[] => {
    const { chair = [], speak = [] } = meetings[side].get(id) ?? {}
    return [...new Set([...chair, ...speak])]
  }
  const onlyIn = (side: "was" | "is", other: "was" | "is"): string => {
    const ids = onStage(side).filter((personId) => !onStage(other).includes(personId))
    return (
      listed(
        ids.flatMap((personId) => people[side].get(personId)?.name ?? []),
        locale,
      ) || "none"
    )
  }
  return { added: onlyIn("is", "was"), removed: onlyIn("was", "is") }
}

/** One part in a sentence. */
export function describePart(pair: PlanPair, { kind, id }: Part, wording: Wording): string {
  const { t, locale } = wording
  const was = pair.meetings.was.get(id)
  const is = pair.meetings.is.get(id)
  const title = (is ?? was)?.title ?? ""
  const name = (pair.people.is.get(id) ?? pair.people.was.get(id))?.name ?? ""
  switch (kind) {
    case "record": {
      const { isUndone, ...values } = wording.recordOf?.(id) ?? { what: "", subject: "", isUndone: false }
      return t(isUndone ? "parts.recordUndone" : "parts.record", values)
    }
    case "event": {
      const { startsOn, endsOn } = pair.is.event
      if (startsOn === pair.was.event.startsOn && endsOn === pair.was.event.endsOn) return t("parts.event")
      return t("parts.days", { from: shortIsoDay(startsOn, locale), to: shortIsoDay(endsOn, locale) })
    }
    case "place":
      return ofPlace(pair, id, title, wording)
    case "person":
      return ofPerson(pair, id, name, wording)
    case "absence":
    case "return":
      return t(`parts.${kind}`, { name })
    case "audience":
      return t("parts.audience", { title, count: inOnlyOne(was?.attend, is?.attend).length })
    case "seats":
      return t("parts.seats", { title, count: pair.reseatedAt(id).length })
    case "words":
      return was && was.title !== title
        ? t("parts.renamed", { from: was.title, to: title })
        : t("parts.details", { title })
    case "room": {
      const [from = "", to = ""] = [pair.was, pair.is].map(({ rooms }) =>
        rooms.flatMap((room) => (room.id === id ? roomTitle(room) : [])).join(),
      )
      return from === to ? t("parts.details", { title: to }) : t("parts.renamed", { from, to })
    }
    case "roles":
      return t("parts.roles", { title, ...recastNames(pair, id, locale) })
    case "groups":
      return t("parts.groups")
  }
}
