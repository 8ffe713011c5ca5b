import type { ReactNode } from "react"
import { seatViews } from "@/app/p/[link]/seat-view"
import { DayList } from "@/components/session/itinerary/day-list"
import { Inbox } from "@/components/session/itinerary/inbox"
import type { OwnWords } from "@/components/session/itinerary/own-words"
import { LineRow } from "@/components/session/itinerary/person-lines"
import { ReceiptForms } from "@/components/session/itinerary/receipt-forms"
import { PLAIN_BUTTON } from "@/components/ui/link-fields"
import { eventsOfLink, type OpenedLink } from "@/lib/core/directory/queries/standing-links"
import { isCalledOff } from "@/lib/core/events/queries/closed"
import { isSmallMeeting } from "@/lib/core/events/schema"
import { inboxOf, planReceipt } from "@/lib/core/notices/queries/inbox"
import { dayOf } from "@/lib/kernel/zoned"
import { wordsFor } from "@/lib/platform/messages"
import { membersOfLink } from "@/lib/session/unit-receipts/queries/units"
import { calendarLinks } from "../calendar-links"
import { Section } from "../parts"
import type { Home, OwnEvent } from "./data"
import { CardList, pagesOfEvent, papersOf } from "./own-tab"
import { unitMeetings } from "./unit-lines"

async function eventPart(event: OwnEvent, words: OwnWords, now: Date): Promise<ReactNode> {
  const { link, delegate, part, days, ahead, choices, lines } = event
  const { t, locale } = words
  const [inbox, views] = await Promise.all([inboxOf(delegate, locale), seatViews(delegate, link, part)])
  const hasLines = lines.some(({ section }) => ["next", "day", "stay", "reply"].includes(section))
  if (days.length + inbox.length === 0 && !hasLines) return null
  const { zone, title } = part.event
  const version = part.version?.number ?? 0
  const mayAnswer = [...ahead, ...choices].some(({ bar }) => !bar)
  const item = mayAnswer || event.repliesAsStaff ? planReceipt(inbox) : null
  const stays = lines.filter(({ section }) => section === "stay" || section === "reply")
  return (
    <div key={link} className="flex flex-col gap-3">
      <h2 className="m-0 font-bold text-[1.1em]">
        {part.event.kind === "office" ? t("office") : title}{" "}
        {version === 0 || isSmallMeeting(part.event) ? null : (
          <small className="whitespace-nowrap font-normal text-ink-2">{t("version", { number: version })}</small>
        )}
      </h2>
      {item ? <ReceiptForms {...{ words, link, version, item, zone }} leave="choose" /> : null}
      {mayAnswer && !item ? (
        <a href={`/p/${link}?leave=choose`} className={PLAIN_BUTTON}>
          {t("receipt.leave")}
        </a>
      ) : null}
      <DayList {...event} {...{ words, zone, now, views }} />
      {stays.length > 0 ? (
        <ul className="link-rows">
          {stays.map((line) => (
            <LineRow key={line.text} words={words} line={line} />
          ))}
        </ul>
      ) : null}
      {inbox.length > 0 ? <Inbox words={words} link={link} items={inbox} zone={zone} /> : null}
    </div>
  )
}

/** The events of a standing link that its home does not show in full. */
async function otherEvents(
  standing: OpenedLink,
  { home, events: shown, now }: Home,
  { t: ownWords, locale }: OwnWords,
) {
  const t = wordsFor(locale, "directory")
  const events = (await eventsOfLink(standing)).filter(({ id }) => !shown.some(({ part }) => part.event.id === id))
  const others = await Promise.all(
    events.map(async (event) => {
      const { id, title, startsOn, endsOn, zone, participationId } = event
      const isPast = endsOn < dayOf(now, zone)
      const opens = participationId !== null || (!isPast && (await membersOfLink(standing, event)).length > 0)
      const path = standing.personId ? `?tab=schedule&event=${id}` : opens ? `/${id}` : undefined
      const off = (await isCalledOff(id)) ? [{ text: ownWords("cancelled"), isWarning: true }] : []
      return {
        title,
        path,
        isPast,
        lines: [{ text: startsOn === endsOn ? startsOn : `${startsOn} – ${endsOn}` }, ...off],
      }
    }),
  )
  const list = (what: "coming" | "past") => {
    const cards = others.filter(({ isPast }) => isPast === (what === "past"))
    return cards.length === 0 ? null : (
      <Section title={t(`page.${what}`)}>
        <CardList address={home} cards={what === "past" ? cards : cards.reverse()} />
      </Section>
    )
  }
  const lacksLiaison = others.some(({ path, isPast }) => !path && !isPast)
  return (
    <>
      {list("coming")}
      {lacksLiaison ? <p className="m-0 text-ink-2">{t("page.noLiaison")}</p> : null}
      {list("past")}
    </>
  )
}

/** 日程: the days of each event with its receipt and notices, and the calendar. `isOfOneEvent`: an earlier event, with its pages. */
export async function scheduleTab(home: Home, words: OwnWords, isOfOneEvent: boolean): Promise<ReactNode> {
  const { events, standing, zone, now } = home
  const { t } = words
  // What is to come stands before what is over.
  const sorted = events.toSorted((a, b) => Number(a.ahead.length === 0) - Number(b.ahead.length === 0))
  const parts = (await Promise.all(sorted.map((event) => eventPart(event, words, now)))).filter(Boolean)
  if (isOfOneEvent) {
    const pages = await Promise.all(events.map((event) => pagesOfEvent(home, event, words)))
    return [...parts, <CardList key="pages" address="" cards={[...papersOf(home), ...pages.flat()]} />]
  }
  const lines = [...home.lines, ...(await unitMeetings(standing, zone, now))]
  return (
    <>
      {parts.length === 0 && !lines.some(({ day }) => day) ? <p className="m-0">{t("nothingNext")}</p> : null}
      <DayList {...{ words, zone, now, lines }} />
      {parts}
      {await calendarLinks(`${home.home}/calendar.ics`, words)}
      {standing ? await otherEvents(standing, home, words) : null}
    </>
  )
}
