import type { ReactNode } from "react"
import { seatViews } from "@/app/p/[link]/seat-view"
import { ChangeNotice } from "@/components/session/itinerary/change-notice"
import { SlotRow } from "@/components/session/itinerary/day-list"
import { askedFor, LeaveLine } from "@/components/session/itinerary/leave-line"
import { leaveAt } from "@/components/session/itinerary/meeting-standing"
import { AbsenceCard, LineCard, NowCard } from "@/components/session/itinerary/now-card"
import type { OwnWords } from "@/components/session/itinerary/own-words"
import { type HomeLine, LineRow, NewsLine, ToDoLine, ToDoList } from "@/components/session/itinerary/person-lines"
import { PLAIN_BUTTON } from "@/components/ui/link-fields"
import { EmptyState } from "@/components/ui/panel"
import type { LinkCard } from "@/lib/core/contracts/link-cards"
import { isSmallMeeting, isVisit } from "@/lib/core/events/schema"
import { beginsTogether } from "@/lib/core/meetings/schema/kinds"
import { scopeCovers } from "@/lib/core/presence/rules/scope"
import { toMinutes } from "@/lib/kernel/interval"
import { dayOf } from "@/lib/kernel/zoned"
import { changesSince } from "@/lib/session/itineraries/queries/own"
import { publishedKinds } from "@/lib/session/itineraries/queries/published-hall"
import { startsOf } from "@/lib/session/itineraries/rules/change-words"
import { groupChoices } from "@/lib/session/itineraries/rules/choices"
import { withoutPastChanges } from "@/lib/session/itineraries/rules/diff"
import type { ItineraryEntry } from "@/lib/session/itineraries/schema"
import { contactFor } from "@/lib/workflows/links/queries/contact"
import { cardsOfLink, currentCardsOf } from "@/lib/workflows/personal-page/queries"
import { arrangeDay, findLeadingAbsence, isToDo, type Timed, toDoOf } from "@/lib/workflows/personal-page/rules"
import type { TextSize } from "../text-size"
import type { Home, OwnEvent } from "./data"
import { CardList, pagesOfEvent } from "./own-tab"
import { unitMeetings } from "./unit-lines"

type Meeting = { readonly event: OwnEvent; readonly entry: ItineraryEntry; readonly group: readonly ItineraryEntry[] }
type Item = Timed & (Meeting | { readonly line: HomeLine })

/** So many things to do leave the seat on the first screen of a phone. */
const MOST_TO_DO: Record<TextSize, number> = { standard: 3, large: 2, huge: 1 }

function itemsOf({ events, now }: Home, lines: readonly HomeLine[]): Item[] {
  const meetings = events.flatMap((event) =>
    groupChoices([...event.ahead, ...event.choices.filter(({ away }) => !away)]).map((group): Item => {
      const [entry] = group
      const { zone } = event.part.event
      const from = new Date(entry.startsAt)
      // It goes on around the meeting that began last.
      const isAround = event.current !== null && entry.startsAt < event.current.entry.startsAt
      // Today's open sessions are listed below the next assigned one of today. Otherwise they come first, if they do in time.
      const assigned = event.ahead.find(({ away }) => !away)
      const isAssignedLater = assigned && dayOf(new Date(assigned.startsAt), zone) > dayOf(now, zone)
      const leads = group.length === 1 && isAssignedLater && entry.startsAt < assigned.startsAt
      const isOptional = entry.open && !leads
      const claim = entry.away ? "excused" : isOptional || (isAround && !event.current?.entry.away) ? "none" : "usual"
      return { event, entry, group, claim, at: toMinutes(from), isToday: dayOf(from, zone) <= dayOf(now, zone) }
    }),
  )
  const meetingIds = new Set(events.flatMap(({ ahead }) => ahead.map(({ meetingId }) => meetingId)))
  const timed = lines.filter((line) => !isToDo(line) && !meetingIds.has(line.meetingId ?? ""))
  const others = timed.flatMap((line): Item[] => {
    const { at, day, section, urgency, zone } = line
    if (at === null || day === null || (section !== "next" && section !== "day")) return []
    const claim = section === "day" ? "none" : urgency === "now" ? "pressing" : "usual"
    return [{ line, at, claim, isToday: day <= dayOf(now, zone) }]
  })
  return [...meetings, ...others]
}

async function changeNotice(
  { link, delegate, part }: OwnEvent,
  words: OwnWords,
  isNamed: boolean,
  now: Date,
): Promise<ReactNode> {
  const changes = withoutPastChanges(await changesSince(delegate, part, delegate.seenVersion), part.entries, now)
  if (changes.length === 0) return null
  const { event, version, entries } = part
  const about = { title: isNamed ? event.shortTitle : "", version: version?.number ?? 0, zone: event.zone }
  return <ChangeNotice key={link} {...{ words, link, changes }} {...about} starts={startsOf(entries)} />
}

/** What cannot wait, then the changes of the plan and other news, then the rest. `most`: how many are not folded. Opening the home counts as knowing the news, so it never is, and nor is a rating that is due. */
async function toDoRows(
  home: Home,
  cards: readonly LinkCard[],
  words: OwnWords,
  size: TextSize,
): Promise<{ rows: ReactNode[]; most: number }> {
  const { events, zone } = home
  const ofUnit = cards
    .flatMap(({ toDo = [] }) => toDo)
    .map(({ text, path, isLate }): HomeLine => {
      const urgency = isLate ? "late" : "planned"
      return { text, href: home.home + path, at: null, day: null, zone, section: "toDo", urgency }
    })
  const all = toDoOf([...events.flatMap((event) => event.lines), ...home.lines, ...ofUnit])
  const lines = all.filter(({ isNews }) => !isNews)
  const messages = events.flatMap(({ link, lines: own }) =>
    own.filter(({ isNews }) => isNews).map((line) => <NewsLine key={line.text} {...{ words, line, link }} />),
  )
  const rows = lines.map((line) => {
    const event = events.find((each) => each.lines.includes(line))
    const asked = event && { link: event.link, version: event.part.version?.number ?? 0 }
    return <ToDoLine key={`${line.href} ${line.text}`} {...{ words, line, asked }} />
  })
  const isNamed = events.filter(({ part }) => part.version).length > 1
  const changes = await Promise.all(events.map((event) => changeNotice(event, words, isNamed, home.now)))
  const pressing = lines.filter(({ urgency }) => urgency === "now").length
  // News does not fold away the first notice that waits for an answer.
  const asking = rows.filter((_, at) => messages.length > 0 && at >= pressing && lines[at]?.recipientId).slice(0, 1)
  const news = [...rows.slice(0, pressing), ...changes.filter(Boolean), ...asking, ...messages]
  const ratings = rows.filter((_, at) => lines[at]?.button === "rate")
  const others = [...news, ...rows.slice(pressing).filter((row) => !ratings.includes(row) && !asking.includes(row))]
  const shown = Math.max(MOST_TO_DO[size], news.length)
  return { rows: others.toSpliced(shown, 0, ...ratings), most: shown + ratings.length }
}

async function meetingCard({ event, entry }: Meeting, words: OwnWords, now: Date): Promise<ReactNode> {
  const { link, delegate, part, leave, stateOf, cameTo } = event
  const { zone, settings, shortTitle } = part.event
  const isSmall = isSmallMeeting(part.event)
  const lines = event.lines.filter((line) => !isToDo(line))
  const shared = { words, link, entry, now, zone, leave, stateOf, cameTo, lines, eventTitle: isSmall ? "" : shortTitle }
  if (entry.away) {
    const request = leaveAt(leave, entry)
    const period = request && !request.scope.meetingId && !isSmall ? askedFor(words, request, part) : ""
    return <AbsenceCard {...shared} period={period} />
  }
  const [views, kinds] = await Promise.all([
    seatViews(delegate, link, { ...part, entries: [entry] }),
    part.version && publishedKinds(delegate, part.version.id),
  ])
  return (
    <NowCard
      {...shared}
      arriveEarlyMinutes={beginsTogether(kinds?.get(entry.meetingId) ?? "") ? settings.arriveEarlyMinutes : 0}
      view={views.get(entry.meetingId)}
    />
  )
}

/** The requests for leave from meetings to come, except those that stand on the cards of `carded` or in the rows of `rest`. A refusal is among the things to do. */
function leaveRows(
  events: readonly OwnEvent[],
  carded: readonly (Item | undefined)[],
  rest: readonly Item[],
  words: OwnWords,
): ReactNode[] {
  const listed = rest.flatMap((item) => ("entry" in item ? item.entry.meetingId : []))
  const onCards = carded.map((item) => (item && "entry" in item ? leaveAt(item.event.leave, item.entry) : undefined))
  return events.flatMap(({ link, leave, ahead, part }) =>
    leave
      .filter(({ decision }) => decision !== "REFUSED")
      .filter((request) => !onCards.includes(request) && !listed.includes(request.scope.meetingId ?? ""))
      .filter(({ scope }) =>
        ahead.some(
          ({ meetingId, startsAt, bar }) => !bar && scopeCovers(scope, { meetingId, startsAt: new Date(startsAt) }),
        ),
      )
      .map((request) => (
        <li key={request.id}>
          <div>
            <small>{part.event.shortTitle}</small>
            <LeaveLine {...{ words, link }} leave={request} what={askedFor(words, request, part)} />
          </div>
        </li>
      )),
  )
}

/** Says why nothing comes next. */
function NothingNext({ home: { standing, events }, words: { t } }: { home: Home; words: OwnWords }) {
  const [own] = events
  if (events.some(({ choices }) => choices.length > 0)) return <p className="m-0 text-ink-2">{t("onlyChoices")}</p>
  if (standing || !own || own.part.event.kind === "office" || isVisit(own.part.event))
    return <p className="m-0 text-ink-2">{t("nothingNext")}</p>
  if (own.days.length > 0) return <EmptyState title={t("over")} />
  const what = own.part.version ? "nothing" : "notYet"
  return <EmptyState title={t(what)}>{t(`${what}Body`)}</EmptyState>
}

/** What I must do, what is next, the rest of today, and whom to ring. */
export async function firstTab(home: Home, words: OwnWords, size: TextSize): Promise<ReactNode> {
  const { events, standing, now, zone } = home
  const { t, locale } = words
  const lines = [...events.flatMap((event) => event.lines), ...home.lines, ...(await unitMeetings(standing, zone, now))]
  const items = itemsOf(home, lines)
  const { next, rest: others } = arrangeDay(items)
  const absence = findLeadingAbsence(items)
  const rest = others.filter((item) => item !== absence)
  const ofToday = [next, ...others].find((item) => item && "entry" in item)
  // A ride or a shift that comes first does not hide the meeting of its day.
  const day = next && "line" in next && !ofToday ? next.line.day : null
  const following = arrangeDay(
    items.filter((item) => "entry" in item && dayOf(new Date(item.entry.startsAt), zone) === day),
  ).next
  const meeting = ofToday ?? following
  const carded = following ?? next
  const hasMeeting = events.some(({ ahead }) => ahead.length > 0)
  const cards = standing ? await (hasMeeting ? currentCardsOf : cardsOfLink)(standing, { locale, now }) : []
  const main = meeting && "event" in meeting ? meeting.event : (events.find(({ current }) => current) ?? events.at(-1))
  // A small meeting's contact answers for that meeting alone, and a standing link serves much else.
  const ringsOffice = standing && main && isSmallMeeting(main.part.event) && !(next && "entry" in next)
  const [toDo, absenceCard, card, contact] = await Promise.all([
    toDoRows(home, cards, words, size),
    absence && "entry" in absence ? meetingCard(absence, words, now) : null,
    carded && carded !== absence && "entry" in carded ? meetingCard(carded, words, now) : null,
    contactFor(main && !ringsOffice ? main.delegate.participationId : null, standing?.personId ?? null),
  ])
  const stays = (main?.lines ?? []).filter(({ section }) => section === "stay" || section === "reply")
  const requests = leaveRows(events, [absence, carded], rest, words)
  const pages = hasMeeting ? [] : await Promise.all(events.map((event) => pagesOfEvent(home, event, words)))
  return (
    <>
      {absenceCard}
      <ToDoList words={words} {...toDo} />
      {next && "line" in next ? <LineCard {...{ words, now }} line={next.line} /> : null}
      {card}
      {next ? null : <NothingNext home={home} words={words} />}
      {requests.length > 0 ? (
        <ul aria-label={t("leave.asked")} className="link-rows">
          {requests}
        </ul>
      ) : null}
      {rest.length + stays.length > 0 ? (
        <ul aria-label={t("restOfToday")} className="link-rows">
          {rest.map((item) =>
            "line" in item ? (
              <LineRow key={`${item.at} ${item.line.text}`} words={words} line={item.line} />
            ) : (
              <SlotRow
                key={item.entry.meetingId}
                {...item.event}
                {...{ words, now, group: item.group, zone: item.event.part.event.zone }}
              />
            ),
          )}
          {stays.map((line) => (
            <LineRow key={line.text} words={words} line={line} />
          ))}
        </ul>
      ) : null}
      <CardList address={home.home} cards={cards} />
      <CardList address="" cards={pages.flat()} />
      {contact ? (
        <a href={`tel:${contact.phone.replace(/[^\d+]/g, "")}`} className={`${PLAIN_BUTTON} py-2`}>
          {t("ring", contact)}
        </a>
      ) : null}
    </>
  )
}
