import type { Translator } from "next-intl"
import { ASSEMBLIES, type Assembly } from "@/lib/core/events/rules/assembly"
import type { EventHead } from "@/lib/core/events/schema"
import type { EventStart } from "@/lib/core/meetings/rules/event-start"
import { listedAs } from "@/lib/core/meetings/rules/roster-index"
import { isPlaceholder } from "@/lib/core/people/rules/entry-kind"
import { groupedBy } from "@/lib/kernel/grouped"
import { withoutJoinDetails } from "@/lib/kernel/joining/details"
import { clauses, listed, withRemark } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { oncePer } from "@/lib/kernel/recent"
import { dayAndTime, fullDayLabel, instantOf } from "@/lib/kernel/zoned"
import { publishedCalls } from "@/lib/session/itineraries/rules/calls"
import { seatWords, speechWords } from "@/lib/session/itineraries/rules/change-words"
import { placeOf } from "@/lib/session/itineraries/rules/diff"
import { itinerariesOf } from "@/lib/session/itineraries/rules/itineraries"
import { joinText, markRoomOnly } from "@/lib/session/itineraries/rules/online"
import { speechesAt } from "@/lib/session/itineraries/rules/speeches"
import type { ItineraryEntry, PlanSnapshot, SnapshotMeeting } from "@/lib/session/itineraries/schema"
import { chooseEssentials, comingEntries, findBreakIds, memoizeWording } from "./essentials"
import { placeFor } from "./meeting-notice"

/** `opensCongress`: the opening is called 开幕, whatever its title. */
export type ComingStart = EventStart<SnapshotMeeting> & { readonly opensCongress: boolean }

/** Names each part of an event's start with its time and place, so that it is true also for readers who come earlier or later. */
export function startParts(
  plan: PlanSnapshot,
  { registrations, opening, opensCongress }: ComingStart,
  locale: Locale,
  t: Translator<"notices">,
): string[] {
  const part = (meeting: SnapshotMeeting, title: string): string =>
    t("published.startPart", {
      title,
      time: dayAndTime(new Date(meeting.startsAt ?? ""), plan.event.zone, locale),
      place: placeFor(plan, meeting, t) || t("meeting.placeOpen"),
    })
  return [
    ...new Set(registrations.map((meeting) => part(meeting, meeting.title))),
    ...(opening ? [part(opening, opensCongress ? t("published.opening") : opening.title)] : []),
  ]
}

/** The text of the first notice, which is the same for all and can be posted alone. */
export function firstBody(
  plan: PlanSnapshot,
  eventStart: ComingStart,
  locale: Locale,
  t: Translator<"notices">,
): string {
  const { title: event } = plan.event
  const start = clauses(startParts(plan, eventStart, locale, t), locale)
  return start ? t("published.starts", { event, start }) : t("published.held", { event })
}

const isAhead = ({ cancelled, away, open, startsAt }: ItineraryEntry, now: Date): boolean =>
  !cancelled && !away && !open && new Date(startsAt) > now

/** The next meeting that somebody has to come to. */
export const nextEntry = (entries: readonly ItineraryEntry[], now: Date): ItineraryEntry | undefined =>
  entries.find((entry) => isAhead(entry, now))

/** The days of an event, as the first mail names them. */
export function datesLine({ startsOn, endsOn, zone }: EventHead, locale: Locale, t: Translator<"notices">): string {
  const label = (day: string): string => fullDayLabel(instantOf(day, "12:00", zone) ?? new Date(day), zone, locale)
  return startsOn === endsOn
    ? t("published.day", { day: label(startsOn) })
    : t("published.days", { from: label(startsOn), to: label(endsOn) })
}

/** When and where somebody has to be first, so that the mail can be acted on without their page. */
export function firstMeetingLines(
  first: ItineraryEntry,
  hasEarlier: boolean,
  zone: string,
  locale: Locale,
  t: Translator<"notices">,
): string[] {
  return [
    t(hasEarlier ? "published.nextMeeting" : "published.firstMeeting", {
      title: first.title,
      time: dayAndTime(new Date(first.startsAt), zone, locale),
    }),
    t("published.place", {
      place: first.remote ? t("meeting.placeOnline") : first.room ? placeOf(first) : t("meeting.placeOpen"),
    }),
  ]
}

type Wording = { readonly locale: Locale; readonly t: Translator<"notices">; readonly changes: Translator<"changes"> }

const MAX_SESSIONS = 12

/** Words people's coming sessions and their addresses. If there are too many, assigned sessions take priority over open ones, and those over breaks. */
function scheduleLinesWriter(
  plan: PlanSnapshot,
  now: Date,
  { locale, t, changes }: Wording,
  hasLinks: boolean,
): (entries: readonly ItineraryEntry[]) => string[] {
  const breakIds = findBreakIds(plan)
  const rankOf = ({ meetingId, open }: ItineraryEntry): number => (breakIds.has(meetingId) ? 2 : open ? 1 : 0)
  const lineWriter = (namesVenues: boolean): ((session: readonly ItineraryEntry[]) => string) =>
    memoizeWording(([entry]) => {
      const { startsAt, title, venue, room, seat, open, remote, ...details } = entry as ItineraryEntry
      return [
        dayAndTime(new Date(startsAt), plan.event.zone, locale),
        open ? t("published.optional", { title }) : title,
        remote ? changes("online") : markRoomOnly(details, namesVenues ? placeOf({ venue, room }) : room, changes),
        seat && seatWords(seat, changes),
        joinText(details, changes),
      ]
        .filter(Boolean)
        .join(" · ")
    })
  const withVenue = lineWriter(true)
  const withRoom = lineWriter(false)
  return (entries) => {
    const coming = comingEntries(entries, now)
    const shown = hasLinks && coming.length > MAX_SESSIONS ? chooseEssentials(coming, MAX_SESSIONS, rankOf) : coming
    const namesVenues = new Set(shown.map(({ venue }) => venue).filter(Boolean)).size > 1
    const sessions = shown.map((entry) => (namesVenues ? withVenue : withRoom)([entry]))
    const addresses = new Set(
      shown.flatMap(({ venue, room, address }) => {
        if (address) return t("published.venueAddress", { venue, address })
        const isOnlyRoom = shown.every((other) => other.room === room)
        return venue && !namesVenues
          ? t("published.place", { place: isOnlyRoom ? placeOf({ venue, room }) : venue })
          : []
      }),
    )
    const count = coming.length - shown.length
    return [...sessions, ...(count > 0 ? [t("published.moreSessions", { count })] : []), ...addresses]
  }
}

/** The seats of all waiting `places` of the same unit as `id`. None for a person. */
function unitSeatsAt(
  plan: PlanSnapshot,
  places: PlanSnapshot["people"],
  id: string,
  meetingId: string,
): NonNullable<ItineraryEntry["seat"]>[] {
  const own = places.find((place) => place.id === id)
  if (!own) return []
  const ids = places.filter(({ unit }) => unit === own.unit).map((place) => place.id)
  const itineraries = itinerariesOf(plan, new Set(ids))
  return ids.flatMap((placeId) => itineraries.get(placeId)?.find((entry) => entry.meetingId === meetingId)?.seat ?? [])
}

/** Each different seat with its meetings. */
function distinctSeats(
  seated: readonly ItineraryEntry[],
  wordSeat: (entry: ItineraryEntry) => string,
  zone: string,
  locale: Locale,
): { seat: string; title: string }[] {
  const bySeat = groupedBy(seated, wordSeat)
  return Array.from(bySeat, ([seat, own]) => {
    const titles = own.map(({ title, startsAt }) =>
      seated.some((other) => other.title === title && !own.includes(other))
        ? `${dayAndTime(new Date(startsAt), zone, locale)} ${title}`
        : title,
    )
    return { seat, title: listed([...new Set(titles)], locale) }
  })
}

/** Words whom a person stands in for, and each coming meeting that they chair, speak at or are called to for some items. */
export function roleLines(
  plan: PlanSnapshot,
  now: Date,
  assembly: Assembly,
): (participationId: string, wording: Wording) => { standsFor: string[]; roles: string[] } {
  const parts = plan.meetings
    .flatMap((meeting) => (meeting.startsAt && !meeting.cancelled ? { meeting, from: new Date(meeting.startsAt) } : []))
    .filter(({ from }) => from > now)
    .sort((a, b) => a.from.getTime() - b.from.getTime())
    .flatMap(({ meeting, from }) => {
      const speeches = speechesAt(meeting, plan)
      const called = (meeting.calls ?? []).map(({ participationId }) => participationId)
      const substitutes = (meeting.away ?? []).flatMap(({ substituteId }) => substituteId ?? [])
      const ids = new Set([...meeting.chair, ...meeting.speak, ...speeches.keys(), ...called, ...substitutes])
      return Array.from(ids, (id) => ({ id, meeting, from, items: speeches.get(id) ?? [] }))
    })
  const byPerson = groupedBy(parts, ({ id }) => id)
  return (id, { locale, t, changes }) => {
    const own = byPerson.get(id) ?? []
    const roles = own.flatMap(({ meeting, from, items }) => {
      if (meeting.away?.some(({ participationId }) => participationId === id)) return []
      const chairs = meeting.chair.includes(id)
      const speaks = (!chairs && meeting.speak.includes(id)) || items.length > 0
      const call = meeting.calls && publishedCalls(meeting, plan.event.zone, locale).get(id)
      const values = {
        title: meeting.title,
        time: dayAndTime(call ? new Date(call.startsAt) : from, plan.event.zone, locale),
      }
      return [
        ...(call ? [withRemark(meeting.title, call.text, locale)] : []),
        ...(chairs
          ? [t(meeting.moderate?.includes(id) ? "published.moderates" : "published.chairs", { ...values, assembly })]
          : []),
        ...(speaks
          ? [t("published.speaks", { ...values, count: items.length, items: speechWords(items, changes, locale) })]
          : []),
      ]
    })
    const absent = own.flatMap(({ meeting }) => meeting.away?.filter(({ substituteId }) => substituteId === id) ?? [])
    const names = new Set(absent.flatMap(({ participationId }) => listedAs(plan.people, participationId)?.name ?? []))
    return { standsFor: Array.from(names, (name) => t("published.standsFor", { name })), roles }
  }
}

/** How to join each coming meeting that somebody attends online. */
export const joiningLines = (entries: readonly ItineraryEntry[], now: Date, changes: Wording["changes"]): string[] =>
  comingEntries(entries, now)
    .filter(({ remote }) => remote)
    .map((entry) =>
      changes("lineOfMeeting", {
        title: changes("attendedOnline", { title: entry.title }),
        what: joinText(entry, changes),
      }),
    )

/** Words a person's own part in the meetings to come: whom they stand in for, their schedule or seats, and each meeting that they chair or speak at. `isBrief`: without the schedule. */
export function ownPartLines(
  plan: PlanSnapshot,
  now: Date,
  assembly: Assembly,
  hasLinks = true,
  isSmall = false,
): (participationId: string, entries: readonly ItineraryEntry[], wording: Wording, isBrief?: boolean) => string[] {
  const rolesOf = roleLines(plan, now, assembly)
  const places = plan.people.filter(isPlaceholder)
  const scheduleLinesIn = oncePer((wording: Wording) => scheduleLinesWriter(plan, now, wording, hasLinks))
  return (id, entries, wording, isBrief = false) => {
    const { locale, t, changes } = wording
    const isUnit = places.some((place) => place.id === id)
    const wordSeat = ({ meetingId, seat }: ItineraryEntry): string => {
      const seats = isUnit ? unitSeatsAt(plan, places, id, meetingId) : seat ? [seat] : []
      return listed(
        seats.map((place) => seatWords(place, changes)),
        locale,
      )
    }
    const isOnly = plan.meetings.length === 1
    const seated = entries.filter((entry) => entry.seat && isAhead(entry, now))
    const seatLines = distinctSeats(seated, wordSeat, plan.event.zone, locale).map(({ seat, title }) => {
      if (isUnit) return t(isOnly ? "unitSeats" : "unitSeatsAt", { seats: seat, title })
      return isBrief
        ? withRemark(seat, title, locale)
        : t(isOnly ? "meeting.seat" : "published.seatAt", { seat, title })
    })
    const { standsFor, roles } = rolesOf(id, wording)
    const { mailsSchedule } = ASSEMBLIES[assembly]
    const listsSchedule = !isBrief && (mailsSchedule || (!hasLinks && !isOnly))
    const namesSeat = !listsSchedule || isUnit
    // A small meeting's notice has the joining details in its text, and a brief line may be posted to a group.
    const own = isSmall ? entries.map(withoutJoinDetails) : entries
    const schedule = isUnit ? own.map((entry) => ({ ...entry, seat: null })) : own
    const links = listsSchedule || isBrief || isSmall ? [] : joiningLines(entries, now, changes)
    return [
      ...standsFor,
      ...(listsSchedule ? scheduleLinesIn(wording)(schedule) : []),
      ...(namesSeat ? seatLines : []),
      ...links,
      ...roles,
    ]
  }
}
