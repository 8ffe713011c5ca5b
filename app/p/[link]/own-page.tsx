import { gonePage, htmlPage } from "@/app/_link/document"
import { ResultNote } from "@/app/_link/parts"
import { currentTextSize } from "@/app/_link/text-size"
import { ownWords, resultIn } from "@/app/_link/words"
import { ChangeNotice } from "@/components/session/itinerary/change-notice"
import { DayList } from "@/components/session/itinerary/day-list"
import { Inbox } from "@/components/session/itinerary/inbox"
import { NowCard } from "@/components/session/itinerary/now-card"
import { OwnHead } from "@/components/session/itinerary/own-head"
import { PersonLines } from "@/components/session/itinerary/person-lines"
import { EmptyState } from "@/components/ui/panel"
import { carsInUse } from "@/lib/cars/cars/queries/own"
import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { isOfCongress } from "@/lib/core/events/rules/assembly"
import { isSmallMeeting, isVisit } from "@/lib/core/events/schema"
import { meetingStates } from "@/lib/core/meeting-state/queries"
import { beginsTogether } from "@/lib/core/meetings/schema/kinds"
import { inboxOf, planReceipt } from "@/lib/core/notices/queries/inbox"
import { areasOff } from "@/lib/core/office/queries/areas"
import { ownRequests } from "@/lib/core/presence/queries/asked"
import { meetingsCameTo } from "@/lib/day/attendance/queries/own"
import { isDeputy } from "@/lib/deputies/deputy-record/queries/deputies"
import { baseUrl } from "@/lib/platform/base-url"
import { clock } from "@/lib/platform/clock"
import { wordsFor } from "@/lib/platform/messages"
import { changesSince, ownPart } from "@/lib/session/itineraries/queries/own"
import { publishedKinds } from "@/lib/session/itineraries/queries/published-hall"
import { startsOf } from "@/lib/session/itineraries/rules/change-words"
import { ownDays } from "@/lib/session/itineraries/rules/own-days"
import { Answering } from "./answering"
import { CardLinks } from "./card-links"
import { ownLines } from "./own-lines"
import { seatViews } from "./seat-view"

const PageLink = ({ href, children }: { href: string; children: string }) => (
  <a
    href={href}
    className="no-print mx-3 mt-3 flex min-h-11 items-center justify-center rounded-lg border border-line bg-white font-semibold text-ink no-underline"
  >
    {children}
  </a>
)

/** A delegate's own page, from the latest published version only. Works without scripts. */
export async function ownPage(link: string, search: URLSearchParams): Promise<Response> {
  const delegate = await delegateByToken(link)
  if (!delegate) return gonePage()
  const words = await ownWords()
  const stateOf = await meetingStates({ eventId: delegate.eventId })
  const cameTo = await meetingsCameTo(delegate.participationId, stateOf)
  const [part, inbox, leave, size] = await Promise.all([
    ownPart(delegate, cameTo),
    inboxOf(delegate, words.locale),
    ownRequests(delegate),
    currentTextSize(),
  ])
  if (!part) return gonePage()
  const { t } = words
  const { event, version } = part
  const { zone, settings } = event
  const now = clock.now()
  const own = ownDays(part.entries, zone, now, stateOf)
  const { current, days } = own
  const [changes, views, kinds, lines] = await Promise.all([
    changesSince(delegate, part, delegate.seenVersion),
    seatViews(delegate, link, part),
    version ? publishedKinds(delegate, version.id) : new Map<string, string>(),
    ownLines(delegate, { link, locale: words.locale, zone }, own, stateOf, now),
  ])
  const came = current !== null && cameTo.has(current.entry.meetingId)
  const hasCars = await carsInUse()
  const off = await areasOff()
  const carsLink = <PageLink href={`/p/${link}/cars`}>{wordsFor(words.locale, "cars")("own.title")}</PageLink>
  const chosen = search.get("leave") ?? undefined
  const answering = { words, link, part, days, leave, receipt: planReceipt(inbox), now, chosen, came }
  return htmlPage(
    { title: `${t("title")} · ${event.shortTitle}`, home: `/p/${link}` },
    <>
      <OwnHead
        words={words}
        link={link}
        name={part.name}
        deputy={part.category === "DEPUTY" && isOfCongress(event)}
        line={[event.shortTitle, part.groupName].filter(Boolean).join(" · ")}
        version={isSmallMeeting(event) ? null : (version?.number ?? null)}
        size={size}
        now={now}
        zone={zone}
      />
      <ResultNote {...resultIn(search, words)} className="mx-3 mt-3 mb-0" />
      <PersonLines label={t("lines.leading")} lines={lines.leading} />
      {changes.length > 0 ? (
        <ChangeNotice
          words={words}
          link={link}
          version={version?.number ?? 0}
          publishedAt={isSmallMeeting(event) ? null : (version?.publishedAt ?? null)}
          changes={changes}
          starts={startsOf(part.entries)}
          zone={zone}
        />
      ) : null}
      {version ? <PageLink href={`/p/${link}/check-in`}>{t("checkIn.open")}</PageLink> : null}
      {part.category === "STAFF" ? (
        <PageLink href={`/p/${link}/tasks`}>{wordsFor(words.locale, "tasks")("mine.tasks")}</PageLink>
      ) : null}
      {(part.category === "STAFF" || delegate.keepsDuty) && !(off.includes("duty") && event.kind === "office") ? (
        <PageLink href={`/p/${link}/day`}>
          {event.kind === "office" ? wordsFor(words.locale, "duty")("office.own") : t("onTheDay")}
        </PageLink>
      ) : null}
      {hasCars && event.kind === "office" ? carsLink : null}
      {delegate.actsForUnit ? <PageLink href={`/p/${link}/unit`}>{t("forUnit")}</PageLink> : null}
      {version === null && event.kind !== "office" && !isVisit(event) ? (
        <EmptyState title={t("notYet")}>{t("notYetBody")}</EmptyState>
      ) : null}
      {version && days.length === 0 ? <EmptyState title={t("nothing")}>{t("nothingBody")}</EmptyState> : null}
      {days.length > 0 && !current ? <EmptyState title={t("over")} /> : null}
      {current ? (
        <NowCard
          words={words}
          {...current}
          doorsOpen={stateOf(current.entry.meetingId).phase === "doorsOpen"}
          now={now}
          zone={zone}
          arriveEarlyMinutes={
            beginsTogether(kinds.get(current.entry.meetingId) ?? "") ? settings.arriveEarlyMinutes : 0
          }
          view={views.get(current.entry.meetingId) ?? null}
        >
          <Answering {...answering} entry={current.entry} />
          <CardLinks
            words={words}
            link={link}
            host={new URL(baseUrl()).host}
            contactName={settings.contactName}
            contactPhone={settings.contactPhone}
          />
        </NowCard>
      ) : null}
      <PersonLines label={t("lines.later")} lines={lines.later} />
      <DayList {...{ words, link, zone, now, days, views, leave, stateOf, cameTo }} asks={version !== null} />
      {inbox.length > 0 ? <Inbox words={words} link={link} items={inbox} zone={zone} /> : null}
      {!off.includes("deputies") && (await isDeputy({ participations: { some: { id: delegate.participationId } } })) ? (
        <PageLink href={`/p/${link}/record`}>{wordsFor(words.locale, "deputyRecord")("own.title")}</PageLink>
      ) : null}
      {hasCars && event.kind !== "office" ? carsLink : null}
      <p className="mt-[1.6em] mb-0 px-4 text-center text-[0.85em] text-ink-2">{t("private")}</p>
      <p className="no-print m-0 px-4 text-center text-[0.85em]">
        <a href={`/p/${link}/channels`} className="mr-6 inline-flex min-h-9 items-center text-blue">
          {wordsFor(words.locale, "channels")("own")}
        </a>
        <a href={`/p/${link}/data`} className="inline-flex min-h-9 items-center text-blue">
          {wordsFor(words.locale, "privacy")("own.title")}
        </a>
      </p>
    </>,
  )
}
