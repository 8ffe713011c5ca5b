import type { ReactNode } from "react"
import { DayList } from "@/components/session/itinerary/day-list"
import { askedFor, LeaveLine } from "@/components/session/itinerary/leave-line"
import { leaveAt } from "@/components/session/itinerary/meeting-standing"
import { LineCard } from "@/components/session/itinerary/now-card"
import type { OwnWords } from "@/components/session/itinerary/own-words"
import { type HomeLine, LineRow, ToDoList } from "@/components/session/itinerary/person-lines"
import { PLAIN_BUTTON } from "@/components/ui/link-fields"
import { isSmallMeeting } from "@/lib/core/events/schema"
import { scopeCovers } from "@/lib/core/presence/rules/scope"
import { toMinutes } from "@/lib/kernel/interval"
import { dayOf } from "@/lib/kernel/zoned"
import type { Masthead } from "@/lib/session/itineraries/schema/masthead"
import { contactFor } from "@/lib/workflows/links/queries/contact"
import { cardsOfLink, currentCardsOf } from "@/lib/workflows/personal-page/queries"
import { loadLaterDates } from "@/lib/workflows/personal-page/queries/series"
import { findLeadingAbsence, findNext } from "@/lib/workflows/personal-page/rules"
import { telHref, Welcome } from "../masthead"
import type { TextSize } from "../text-size"
import type { Home, OwnEvent } from "./data"
import { LaterDates } from "./later-dates"
import { type Item, itemsOf, meetingCard, NothingNext } from "./next"
import { CardList, pagesOfEvent } from "./own-tab"
import { datedTitle, eventQuery } from "./series"
import { toDoRows } from "./to-do"
import { unitMeetings } from "./unit-lines"

/** `branded`: the event whose masthead the page has. */
export type Look = { readonly masthead: Masthead; readonly branded?: OwnEvent; readonly size: TextSize }

/** Whether a request stands in the list of the next meeting's day, which is the day that is shown. */
function isInShownDay({ scope }: OwnEvent["leave"][number], { ahead, days, part }: OwnEvent): boolean {
  const shown = days.find(({ entries }) => entries.some((entry) => entry === ahead[0]))
  if (scope.from) return dayOf(scope.from, part.event.zone) === shown?.day
  return shown?.entries.some(({ meetingId }) => meetingId === scope.meetingId) ?? false
}

/** The requests for leave from meetings to come that are not in sight otherwise. A refusal is among the things to do. */
function leaveRows(events: readonly OwnEvent[], carded: readonly (Item | undefined)[], words: OwnWords): ReactNode[] {
  const onCards = carded.map((item) => (item && "entry" in item ? leaveAt(item.event.leave, item.entry) : undefined))
  return events.flatMap((event) => {
    const { link, leave, ahead, part } = event
    return leave
      .filter(
        (request) => request.decision !== "REFUSED" && !onCards.includes(request) && !isInShownDay(request, event),
      )
      .filter(({ scope }) =>
        ahead.some(
          ({ meetingId, startsAt, bar }) => !bar && scopeCovers(scope, { meetingId, startsAt: new Date(startsAt) }),
        ),
      )
      .map((request) => (
        <li key={request.id}>
          <div>
            <small>{datedTitle(part, words.locale)}</small>
            <LeaveLine {...{ words, link }} leave={request} what={askedFor(words, request, part)} />
          </div>
        </li>
      ))
  })
}

/** A date of a series with a link from its row to its own page, where it is answered. */
function withReplyLink(event: OwnEvent, address: string, { t }: OwnWords): OwnEvent {
  const { part, ahead } = event
  const [entry] = ahead
  if (!part.seriesId || !entry || entry.bar) return event
  const { id, zone } = part.event
  const link = { text: t("series.reply"), href: address + eventQuery(id), meetingId: entry.meetingId }
  const line: HomeLine = { ...link, section: "ofMeeting", urgency: "planned", at: null, day: null, zone }
  return { ...event, lines: [...event.lines, line] }
}

/** The card of a meeting says its lines, so that its row need not. One with a time of its own, such as a bus, stays among the days. */
const withoutCardLines = (
  event: OwnEvent,
  { meetingId, startsAt }: { meetingId: string; startsAt: string },
): OwnEvent => ({
  ...event,
  lines: event.lines.filter(
    (line) => line.meetingId !== meetingId || line.section !== "day" || line.at !== toMinutes(new Date(startsAt)),
  ),
})

/** The days of all the home's events, and below them each bed and reply. */
export function ownSchedule(home: Home, words: OwnWords, look: Look, lines: readonly HomeLine[] = []): ReactNode {
  const { now } = home
  const events = home.events.map((event) => {
    const { zone, shortTitle } = event.part.event
    const isBranded = event === look.branded
    const eventTitle = isBranded || isSmallMeeting(event.part.event) ? "" : shortTitle
    return { ...event, words, now, zone, eventTitle, mainVenue: isBranded ? look.masthead.event?.venue : undefined }
  })
  const stays = events.flatMap(({ link, lines: own }) =>
    own
      .filter(({ section }) => section === "stay" || section === "reply")
      .map((line) => <LineRow key={`${link} ${line.text}`} {...{ words, line }} />),
  )
  return (
    <>
      <DayList {...{ words, now, events, lines }} />
      {stays.length > 0 ? <ul className="link-day">{stays}</ul> : null}
    </>
  )
}

/** `hasCode`: the card of the next meeting already leads to the check-in code. */
type ActionsProps = { address: string; event: OwnEvent; hasCode: boolean; words: OwnWords }

function Actions({ address, event: { link, ahead, choices }, hasCode, words: { t } }: ActionsProps): ReactNode {
  const coming = [...ahead, ...choices].filter(({ away }) => !away)
  if (coming.length === 0) return null
  return (
    <div className="no-print flex flex-wrap gap-2">
      {hasCode ? null : (
        <a href={`/p/${link}/check-in`} className="link-button">
          {t("checkIn.open")}
        </a>
      )}
      <a href={`${address}?tab=own#calendar`} className="link-button">
        {t("calendar")}
      </a>
    </div>
  )
}

/** The first tab: what I must do, what is next, my days, and whom to ring. */
export async function scheduleTab(home: Home, words: OwnWords, look: Look): Promise<ReactNode> {
  const { events, standing, now, zone } = home
  const { t, locale } = words
  const { masthead, branded, size } = look
  const otherLines = [...home.lines, ...(await unitMeetings(standing, zone, now))]
  const items = itemsOf(home, [...events.flatMap((event) => event.lines), ...otherLines])
  const next = findNext(items)
  const absence = findLeadingAbsence(items)
  const meetings = items.filter((item) => "entry" in item)
  // A ride or a shift that comes first does not hide the meeting of its day.
  const day = next && "line" in next ? next.line.day : null
  const following = findNext(meetings.filter(({ entry }) => dayOf(new Date(entry.startsAt), zone) === day))
  const carded = following ?? (next && "entry" in next ? next : undefined)
  const hasMeeting = events.some(({ ahead }) => ahead.length > 0)
  const cards = standing ? await (hasMeeting ? currentCardsOf : cardsOfLink)(standing, { locale, now }) : []
  const main = carded?.event ?? events.find(({ current }) => current) ?? events.at(-1)
  // A small meeting's contact answers for that meeting alone, and a standing link serves much else.
  const ringsOffice = standing && main && isSmallMeeting(main.part.event) && !(next && "entry" in next)
  const [absenceCard, card, contact] = await Promise.all([
    absence && "entry" in absence ? meetingCard(absence, words, now, absence.event !== branded) : null,
    carded && carded !== absence ? meetingCard(carded, words, now, carded.event !== branded) : null,
    contactFor(main && !ringsOffice ? main.delegate.participationId : null, standing?.personId ?? null),
  ])
  const requests = leaveRows(events, [absence, carded], words)
  const pages = hasMeeting ? [] : await Promise.all(events.map((event) => pagesOfEvent(home, event, words)))
  const later = standing && events.some(({ part }) => part.seriesId) ? await loadLaterDates(standing, now) : []
  // A later date with a notice of its own would leave a gap among the days.
  const inDays = events
    .filter(({ part }) => !later.some(({ eventId }) => eventId === part.event.id))
    .map((event) => (standing ? withReplyLink(event, home.home, words) : event))
    .map((event) => (carded?.group.length === 1 ? withoutCardLines(event, carded.entry) : event))
  const hasCode =
    carded?.group.length === 1 && !carded.entry.away && dayOf(new Date(carded.entry.startsAt), zone) <= dayOf(now, zone)
  return (
    <>
      {absenceCard}
      <ToDoList words={words} {...toDoRows(home, later, cards, words, size)} />
      {next && "line" in next ? <LineCard {...{ words, now }} line={next.line} /> : null}
      {card}
      {next ? null : <NothingNext home={home} words={words} />}
      {masthead.event && dayOf(now, zone) < masthead.event.startsOn ? <Welcome masthead={masthead} /> : null}
      {requests.length > 0 ? (
        <ul aria-label={t("leave.asked")} className="link-rows">
          {requests}
        </ul>
      ) : null}
      {ownSchedule({ ...home, events: inDays }, words, look, otherLines)}
      <LaterDates address={home.home} dates={later} words={words} />
      {main ? <Actions address={home.home} event={main} {...{ hasCode, words }} /> : null}
      <CardList address={home.home} cards={cards} />
      <CardList address="" cards={pages.flat()} />
      {contact ? (
        <a href={telHref(contact.phone)} className={`${PLAIN_BUTTON} py-2`}>
          {t("ring", contact)}
        </a>
      ) : null}
    </>
  )
}
