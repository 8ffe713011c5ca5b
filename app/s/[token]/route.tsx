import { crashPage, gonePage, htmlPage } from "@/app/p/[link]/document"
import { carsInUse } from "@/lib/cars/cars/queries/own"
import { eventsOfLink, standingLinkByToken } from "@/lib/core/directory/queries/standing-links"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { isDeputy } from "@/lib/deputies/deputy-record/queries/deputies"
import { dayOf } from "@/lib/kernel/zoned"
import { baseUrl } from "@/lib/platform/base-url"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { wordsFor } from "@/lib/platform/messages"
import { route } from "@/lib/platform/route"
import { ownRounds } from "@/lib/veterans/queries/own"
import { ownCarCards } from "./own-car-cards"
import { ownItemsCard } from "./own-items"
import { ownRepliesCard } from "./own-replies"
import { OwnRoundCards } from "./own-rounds"
import { ownSuggestionsCard } from "./own-suggestions"

type LinkedEvent = Awaited<ReturnType<typeof eventsOfLink>>[number]

const CARD = "block rounded-lg border border-line bg-white px-4 py-3 no-underline"

function EventList({ token, title, events }: { token: string; title: string; events: readonly LinkedEvent[] }) {
  if (events.length === 0) return null
  return (
    <section className="flex flex-col gap-2">
      <h2 className="m-0 font-semibold text-[1em] text-ink-2">{title}</h2>
      {events.map(({ id, title: name, startsOn, endsOn, participationId }) => {
        const Card = participationId ? "a" : "div"
        return (
          <Card key={id} href={participationId ? `/s/${token}/${id}` : undefined} className={CARD}>
            <span className={participationId ? "block font-semibold text-blue" : "block font-semibold"}>{name}</span>
            <span className="text-ink-2">{startsOn === endsOn ? startsOn : `${startsOn} – ${endsOn}`}</span>
          </Card>
        )
      })}
    </section>
  )
}

async function standingPage(token: string): Promise<Response> {
  const link = await standingLinkByToken(token)
  if (!link) return gonePage()
  const locale = await currentLocale()
  const t = wordsFor(locale, "directory")
  const [events, [office]] = await Promise.all([eventsOfLink(link), eventsOfLink(link, OFFICE_ID)])
  const isPast = ({ endsOn, zone }: LinkedEvent): boolean => endsOn < dayOf(clock.now(), zone)
  const coming = events.filter((event) => !isPast(event)).reverse()
  const title = t("page.title", { name: link.name })
  const hasCars = link.personId !== null && (await carsInUse())
  const calendar = `/s/${token}/calendar.ics`
  return htmlPage(
    { title },
    <div className="flex flex-col gap-4 px-4 py-4">
      <h1 className="m-0 font-bold text-[1.3em]">{title}</h1>
      {office ? (
        <a href={`/s/${token}/${office.id}`} className={`${CARD} font-semibold text-blue`}>
          {wordsFor(locale, "duty")("mine")}
        </a>
      ) : null}
      {await ownSuggestionsCard(token, link, locale)}
      {await ownItemsCard(token, link, locale)}
      {await ownRepliesCard(token, link, locale)}
      {await ownCarCards(token, link, locale)}
      <OwnRoundCards token={token} own={await ownRounds(link, clock.now())} locale={locale} />
      {link.personId && (await isDeputy({ id: link.personId })) ? (
        <a href={`/s/${token}/record`} className={`${CARD} font-semibold text-blue`}>
          {wordsFor(locale, "deputyRecord")("own.title")}
        </a>
      ) : null}
      {hasCars ? (
        <a href={`/s/${token}/cars`} className={`${CARD} font-semibold text-blue`}>
          {wordsFor(locale, "cars")("own.title")}
        </a>
      ) : null}
      {coming.length === 0 ? <p className="m-0">{t("page.nothing")}</p> : null}
      <EventList token={token} title={t("page.coming")} events={coming} />
      {events.some(({ participationId }) => !participationId) ? (
        <p className="m-0 text-ink-2">{t("page.noLiaison")}</p>
      ) : null}
      <p className="m-0 flex flex-wrap">
        <a
          href={baseUrl().replace(/^https?/, "webcal") + calendar}
          className="mr-6 inline-flex min-h-9 items-center text-blue"
        >
          {t("page.subscribe")}
        </a>
        <a href={calendar} className="inline-flex min-h-9 items-center text-blue">
          {t("page.download")}
        </a>
      </p>
      <EventList token={token} title={t("page.past")} events={events.filter(isPast)} />
      <p className="m-0 text-ink-2">{t("page.keep")}</p>
    </div>,
  )
}

/** The page of a standing link: its holder's events, each leading to their personal page there. */
export const GET = route({}, async (_request: Request, { params }: { params: Promise<{ token: string }> }) =>
  standingPage((await params).token).catch(crashPage),
)
