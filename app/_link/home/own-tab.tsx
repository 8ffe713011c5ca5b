import type { ReactNode } from "react"
import type { OwnWords } from "@/components/session/itinerary/own-words"
import { carsInUse } from "@/lib/cars/cars/queries/own"
import type { LinkCard } from "@/lib/core/contracts/link-cards"
import type { LinkedPlace } from "@/lib/core/directory/store/standing-addresses"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { areasOff } from "@/lib/core/office/queries/areas"
import { isDeputy } from "@/lib/deputies/deputy-record/queries/deputies"
import { wordsFor } from "@/lib/platform/messages"
import { loadSheetSummaries } from "@/lib/session/tasks/queries/own-sheet"
import { hasTasks } from "@/lib/session/tasks/queries/tasks"
import { cardsOfLink } from "@/lib/workflows/personal-page/queries"
import { Section } from "../parts"
import type { Home, OwnEvent } from "./data"
import { datedTitle, datesWith, isLeading } from "./series"

/** `address`: what stands before the paths of the cards. */
export function CardList({ address, cards }: { address: string; cards: readonly LinkCard[] }) {
  if (cards.length === 0) return null
  return (
    <ul className="link-rows">
      {cards.map(({ title, path, lines = [] }, at) => {
        const Row = path ? "a" : "div"
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: the list never changes while it is shown
          <li key={at}>
            <Row href={path && address + path}>
              {title}
              {lines.map(({ text, isWarning }) => (
                <small key={text} className={isWarning ? "text-amber" : undefined}>
                  {text}
                </small>
              ))}
            </Row>
          </li>
        )
      })}
    </ul>
  )
}

/** The person's pages in one event, with their whole addresses. Those of the person come with the cards, where there is a standing link. */
export async function pagesOfEvent({ standing }: Home, own: OwnEvent, { t, locale }: OwnWords): Promise<LinkCard[]> {
  const { link, delegate, part, lines } = own
  const off = await areasOff()
  const isOffice = part.event.kind === "office"
  const isStaff = part.category === "STAFF"
  const participations = { some: { id: delegate.participationId } }
  const titles = {
    tasks: lines.some(({ work }) => work?.kind === "shift")
      ? wordsFor(locale, "shifts")("own.link")
      : (isStaff || (await hasTasks(delegate.participationId))) && wordsFor(locale, "tasks")("mine.tasks"),
    day:
      (isStaff || delegate.keepsDuty) &&
      (isOffice ? !off.includes("duty") && wordsFor(locale, "duty")("office.own") : t("onTheDay")),
    unit: delegate.actsForUnit && t("forUnit"),
    record:
      !standing &&
      !off.includes("deputies") &&
      (await isDeputy({ participations })) &&
      wordsFor(locale, "deputyRecord")("own.title"),
    cars: !standing && (await carsInUse()) && wordsFor(locale, "cars")("own.title"),
  }
  const about = standing && !isOffice ? [{ text: datedTitle(part, locale) }] : []
  return [
    ...Object.entries(titles).flatMap(([page, title]) => (title ? { title, path: `/p/${link}/${page}` } : [])),
    ...lines.filter(({ section }) => section === "own").map(({ text, href }) => ({ title: text, path: href })),
  ].map((card) => ({ ...card, lines: about }))
}

/** The way to the task sheet of each of these places, with a line for each open task. */
export async function loadTaskCards(places: readonly LinkedPlace[], { t, locale }: OwnWords): Promise<LinkCard[]> {
  if (places.length === 0) return []
  const links = new Map(places.map(({ participationId, link }) => [participationId, link]))
  return (await loadSheetSummaries([...links.keys()])).map(({ id, event, titles }) => ({
    title: `${wordsFor(locale, "tasks")("mine.tasks")} · ${event.id === OFFICE_ID ? t("office") : event.shortTitle}`,
    path: `/p/${links.get(id)}/tasks`,
    lines: Array.from(new Set(titles), (text) => ({ text })),
  }))
}

/** 我的: the holder's other pages, their calendar, how they are reached, and what is kept of them. */
export async function ownTab(home: Home, words: OwnWords, calendar: ReactNode): Promise<ReactNode> {
  const { standing, events, now } = home
  const { t, locale } = words
  const leading = events.filter((event) => isLeading(event, events))
  const sections = leading.map(async (event) => {
    const { link, part } = event
    const pages = await pagesOfEvent(home, event, words)
    const otherDates = datesWith(event, events).filter((date) => date !== event)
    const ofOtherDates = await Promise.all(otherDates.map((date) => pagesOfEvent(home, date, words)))
    const cards = [
      ...pages.map(({ title, path }) => ({ title, path })),
      ...ofOtherDates.flat().filter(({ title }) => !pages.some((page) => page.title === title)),
      ...(part.version ? [{ title: t("checkIn.title"), path: `/p/${link}/check-in` }] : []),
      { title: wordsFor(locale, "channels")("own"), path: `/p/${link}/channels` },
      { title: wordsFor(locale, "privacy")("own.title"), path: `/p/${link}/data` },
    ]
    const about = part.event.kind === "office" ? [t("office")] : [datedTitle(part, locale), part.groupName]
    return (
      <Section key={link} title={about.filter(Boolean).join(" · ")}>
        <CardList address="" cards={cards} />
      </Section>
    )
  })
  return (
    <>
      <CardList address={home.home} cards={standing ? await cardsOfLink(standing, { locale, now }) : []} />
      <CardList address="" cards={await loadTaskCards(home.taskPlaces, words)} />
      {await Promise.all(sections)}
      {calendar}
      <p className="m-0 text-ink-2">{standing ? wordsFor(locale, "directory")("page.keep") : t("private")}</p>
    </>
  )
}

/** The way to the papers of each event that has some. */
export const papersOf = ({ events }: Home, { locale }: OwnWords): LinkCard[] =>
  events.flatMap(({ part, lines }) =>
    lines
      .filter(({ section }) => section === "papers")
      .map(({ text, href }) => ({ title: datedTitle(part, locale), path: href, lines: [{ text }] })),
  )
