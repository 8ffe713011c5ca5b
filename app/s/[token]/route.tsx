import { crashPage, gonePage, htmlPage } from "@/app/_link/document"
import { CARD, LINK, Section } from "@/app/_link/parts"
import type { LinkCard } from "@/lib/core/contracts/link-cards"
import { eventsOfLink, standingLinkByToken } from "@/lib/core/directory/queries/standing-links"
import { dayOf } from "@/lib/kernel/zoned"
import { baseUrl } from "@/lib/platform/base-url"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { wordsFor } from "@/lib/platform/messages"
import { route } from "@/lib/platform/route"
import { cardsOfLink } from "@/lib/workflows/personal-page/queries"

type LinkedEvent = Awaited<ReturnType<typeof eventsOfLink>>[number]

function Card({ home, card: { title, path, lines = [] } }: { home: string; card: LinkCard }) {
  const Box = path ? "a" : "div"
  return (
    <Box href={path && home + path} className={CARD}>
      <span className={path ? "block font-semibold text-blue" : "block font-semibold"}>{title}</span>
      {lines.map(({ text, isWarning }) => (
        <span key={text} className={isWarning ? "block text-amber" : "block text-ink-2"}>
          {text}
        </span>
      ))}
    </Box>
  )
}

function EventList({ home, title, events }: { home: string; title: string; events: readonly LinkedEvent[] }) {
  if (events.length === 0) return null
  return (
    <Section title={title}>
      {events.map(({ id, title: name, startsOn, endsOn, participationId }) => {
        const lines = [{ text: startsOn === endsOn ? startsOn : `${startsOn} – ${endsOn}` }]
        return <Card key={id} home={home} card={{ title: name, path: participationId ? `/${id}` : undefined, lines }} />
      })}
    </Section>
  )
}

async function standingPage(token: string): Promise<Response> {
  const link = await standingLinkByToken(token)
  if (!link) return gonePage()
  const locale = await currentLocale()
  const t = wordsFor(locale, "directory")
  const [events, cards] = await Promise.all([eventsOfLink(link), cardsOfLink(link, { locale, now: clock.now() })])
  const isPast = ({ endsOn, zone }: LinkedEvent): boolean => endsOn < dayOf(clock.now(), zone)
  const coming = events.filter((event) => !isPast(event)).reverse()
  const title = t("page.title", { name: link.name })
  const home = `/s/${token}`
  const calendar = `${home}/calendar.ics`
  return htmlPage(
    { title, home },
    <div className="flex flex-col gap-4 px-4 py-4">
      <h1 className="m-0 font-bold text-[1.3em]">{title}</h1>
      {cards.map((card, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the list never changes while it is shown
        <Card key={at} home={home} card={card} />
      ))}
      {coming.length === 0 ? <p className="m-0">{t("page.nothing")}</p> : null}
      <EventList home={home} title={t("page.coming")} events={coming} />
      {events.some(({ participationId }) => !participationId) ? (
        <p className="m-0 text-ink-2">{t("page.noLiaison")}</p>
      ) : null}
      <p className="m-0 flex flex-wrap">
        <a href={baseUrl().replace(/^https?/, "webcal") + calendar} className={LINK}>
          {t("page.subscribe")}
        </a>
        <a href={calendar} className={LINK}>
          {t("page.download")}
        </a>
      </p>
      <EventList home={home} title={t("page.past")} events={events.filter(isPast)} />
      <p className="m-0 text-ink-2">{t("page.keep")}</p>
    </div>,
  )
}

/** The page of a standing link: its holder's events, each leading to their personal page there. */
export const GET = route({}, async (_request: Request, { params }: { params: Promise<{ token: string }> }) =>
  standingPage((await params).token).catch(crashPage),
)
