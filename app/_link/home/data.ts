import type { HomeLine } from "@/components/session/itinerary/person-lines"
import { delegateByToken, type LinkedDelegate } from "@/lib/core/accounts/store/delegates"
import { isCalledOff, isPastReplies } from "@/lib/core/events/queries/closed"
import { isSmallMeeting } from "@/lib/core/events/schema"
import { meetingStates } from "@/lib/core/meeting-state/queries"
import type { MeetingStates } from "@/lib/core/meeting-state/schema"
import { NO_STATE } from "@/lib/core/meeting-state/schema"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { type Asked, ownRequests } from "@/lib/core/presence/queries/asked"
import { meetingsCameTo } from "@/lib/day/attendance/queries/own"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import type { Locale } from "@/lib/kernel/locale"
import type { Sentence, SentenceValue } from "@/lib/kernel/sentence"
import { dayOf, type Zone } from "@/lib/kernel/zoned"
import { nounSentence } from "@/lib/platform/noun-words"
import { changesSince } from "@/lib/session/itineraries/queries/changes-since"
import { type OwnPart, ownPart } from "@/lib/session/itineraries/queries/own"
import { publishedKinds } from "@/lib/session/itineraries/queries/published-hall"
import { withoutPastChanges } from "@/lib/session/itineraries/rules/diff"
import { type OwnDays, ownDays } from "@/lib/session/itineraries/rules/own-days"
import type { Change } from "@/lib/session/itineraries/schema"
import { linesOfHolder, linesOfPerson, OF_EVENT } from "@/lib/workflows/personal-page/queries"
import { loadWholeSchedules } from "@/lib/workflows/personal-page/queries/schedule"
import { isToDo, type NounLine } from "@/lib/workflows/personal-page/rules"
import type { Holder } from "@/lib/workflows/personal-page/store"

/** What a home shows of one event. `link`: the token of the personal link by which its forms and pages are reached. */
export type OwnEvent = OwnDays & {
  readonly link: string
  readonly delegate: LinkedDelegate
  readonly part: OwnPart
  readonly stateOf: MeetingStates
  readonly cameTo: ReadonlySet<string>
  /** The published kind of each meeting, by id. */
  readonly kinds: ReadonlyMap<string, string>
  readonly repliesAsStaff: boolean
  readonly leave: readonly Asked[]
  /** Those that the person has not acknowledged yet. */
  readonly changes: readonly Change[]
  readonly lines: readonly HomeLine[]
}

/** `lines`: those that belong to no event. `zone`: that of the office, or of a personal link's event. */
export type Home = Holder & {
  readonly now: Date
  readonly zone: Zone
  readonly events: readonly OwnEvent[]
  readonly lines: readonly HomeLine[]
}

/** `address`: the link below which the paths of the lines lie. */
type Reader = { readonly address: string; readonly locale: Locale; readonly zone: Zone; readonly now: Date }

/** A line in words. Its own day is not named where it stands under that day, and today never is. */
function worded({ noun, sentence, brief, path, needsStandingLink, work, ...line }: NounLine, reader: Reader): HomeLine {
  const { address, zone, now } = reader
  const day = line.at === null ? null : dayOf(fromMinutes(line.at), zone)
  const known = isToDo(line) ? dayOf(now, zone) : line.section === "own" ? null : day
  const shortened = (value: SentenceValue): SentenceValue =>
    typeof value === "object" && "dayAndTime" in value && dayOf(fromMinutes(value.dayAndTime), zone) === known
      ? { time: value.dayAndTime }
      : value
  const text = ({ key, values }: Sentence): string => {
    const entries = Object.entries(values).map(([name, value]) => [name, shortened(value)])
    return nounSentence(noun, { key, values: Object.fromEntries(entries) }, reader)
  }
  const href = path && (!needsStandingLink || address.startsWith("/s/")) ? address + path : undefined
  const answered = work && { ...work, link: address.slice("/p/".length) }
  return { ...line, work: answered, day, zone, href, text: text(sentence), brief: brief && text(brief).split("\n") }
}

/** One event of a home. `nouns`: whose lines are wanted, if not all. */
export async function ownEvent(link: string, locale: Locale, now: Date, nouns?: string[]): Promise<OwnEvent | null> {
  const delegate = await delegateByToken(link)
  if (!delegate) return null
  const { eventId, participationId } = delegate
  const stateOf = await meetingStates({ eventId })
  const cameTo = await meetingsCameTo(participationId, stateOf)
  const schedule = (await loadWholeSchedules([participationId], now, nouns)).get(participationId)
  const [part, leave] = await Promise.all([ownPart(delegate, cameTo, schedule?.sessions), ownRequests(delegate)])
  if (!part) return null
  const { zone } = part.event
  const own = ownDays([...part.entries, ...(part.programme ?? [])], zone, now, stateOf)
  const isUnscheduledStaff =
    part.category === "STAFF" && part.version !== null && part.entries.length === 0 && !isSmallMeeting(part.event)
  const repliesAsStaff =
    isUnscheduledStaff && !(await isPastReplies(eventId, null, now)) && !(await isCalledOff(eventId))
  const person = {
    eventId,
    participationId,
    now: toMinutes(now),
    meetings: own.ahead,
    hasChoices: own.choices.some(({ away }) => !away),
    repliesAsStaff,
    stateOf,
  }
  const reader = { address: `/p/${link}`, locale, zone, now }
  const lines =
    nouns?.length === 0 ? [] : (await linesOfPerson(person, nouns, schedule)).map((line) => worded(line, reader))
  const changes = withoutPastChanges(await changesSince(delegate, part, delegate.seenVersion), part.entries, now)
  const kinds = part.version ? await publishedKinds(delegate, part.version.id) : new Map<string, string>()
  return { ...own, link, delegate, part, stateOf, cameTo, kinds, repliesAsStaff, leave, changes, lines }
}

export async function homeOf(holder: Holder, locale: Locale, now: Date): Promise<Home> {
  const { standing, places, home: address } = holder
  const found = await Promise.all(
    places.map(({ link }) => ownEvent(link, locale, now, standing ? OF_EVENT : undefined)),
  )
  const events = found.filter((event) => event !== null)
  if (!standing) return { ...holder, now, zone: events[0]?.part.event.zone ?? "UTC", events, lines: [] }
  const { zone } = await officeSettingsOf()
  // The cards of a standing link lead to the person's other pages.
  const lines = (await linesOfHolder(standing, zone, now)).filter(({ section }) => section !== "own")
  const shown = lines.map((line) => worded(line, { address, locale, zone, now }))
  for (const { link, ...place } of holder.taskPlaces) {
    const tasks = await linesOfPerson({ ...place, now: toMinutes(now), meetings: [], stateOf: () => NO_STATE }, [
      "tasks",
      "shifts",
    ])
    shown.push(...tasks.map((line) => worded(line, { address: `/p/${link}`, locale, zone, now })))
  }
  return { ...holder, now, zone, events, lines: shown }
}
