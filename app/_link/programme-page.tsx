import type { ReactNode } from "react"
import { sessionRows } from "@/components/session/itinerary/day-list"
import { DayTabs } from "@/components/session/itinerary/day-tabs"
import { READ_ONLY } from "@/components/session/itinerary/read-only"
import { MAIN_BUTTON } from "@/components/ui/link-fields"
import { feedByToken } from "@/lib/core/accounts/store/feed-links"
import { clock } from "@/lib/platform/clock"
import { programmeFeed } from "@/lib/session/itineraries/queries/feeds/programme"
import { loadFullSessionIds, loadOpenRegistrationPath } from "@/lib/workflows/registration/queries/offer"
import { calendarLinks } from "./calendar-links"
import { NoPage } from "./column"
import { htmlPage } from "./document"
import { loadPublicMasthead, Welcome } from "./masthead"
import { ownWords } from "./words"

const FILTER_FORM = "tracks"

/** A form, so that the chosen day is sent along with the track. `all`: the words for no filter. */
const TrackFilter = ({ tracks, track, all }: { tracks: readonly string[]; track: string; all: string }): ReactNode => (
  <details className="no-print min-w-0 max-w-full">
    <summary className="link-button gap-1 break-words">
      <span className="min-w-0">{track || all}</span>
      <span aria-hidden="true">▾</span>
    </summary>
    <form id={FILTER_FORM} method="get" className="absolute inset-x-0 z-10 mt-1 shadow-float">
      <ul className="link-rows">
        {["", ...tracks].map((name) => (
          <li key={name}>
            <button
              type="submit"
              name="track"
              value={name}
              aria-current={name === track || undefined}
              className="text-left"
            >
              {name || all}
            </button>
          </li>
        ))}
      </ul>
    </form>
  </details>
)

/** The public programme of an event. Unknown and ended links, and links of other kinds, get the same answer. */
export async function programmePage(token: string, search: URLSearchParams): Promise<Response> {
  const [link, words] = await Promise.all([feedByToken(token, "programme"), ownWords()])
  const { t } = words
  const programme = link ? await programmeFeed(link.subjectId) : null
  if (!link || !programme) {
    const heading = t("programme.gone")
    return htmlPage({ title: heading, status: 404 }, <NoPage title={heading}>{t("programme.goneBody")}</NoPage>)
  }
  const { title, zone, startsOn, endsOn, entries, offersRegistration } = programme
  const now = clock.now()
  const [live, registration, fullIds] = await Promise.all([
    loadPublicMasthead(link.subjectId),
    offersRegistration ? loadOpenRegistrationPath(link.subjectId, now) : null,
    offersRegistration ? loadFullSessionIds(link.subjectId) : undefined,
  ])
  const venue = live.event?.venue ?? ""
  const masthead = { ...live, event: { title, startsOn, endsOn, venue } }
  const tracks = [...new Set(entries.map(({ details }) => details?.track ?? ""))].filter(Boolean).sort()
  const track = tracks.find((name) => name === search.get("track")) ?? ""
  // Sessions without a track, such as lunch, are for everybody.
  const shown = entries.filter(({ details }) => !track || !details?.track || details.track === track)
  const rows = sessionRows({ ...READ_ONLY, words, zone, now, fullIds, mainVenue: venue, isPublic: true }, shown)
  return htmlPage(
    { title, masthead },
    <div className="flex flex-col gap-3 px-4">
      <Welcome masthead={masthead} />
      {registration ? (
        <a href={registration} className={`${MAIN_BUTTON} no-print`}>
          {t("programme.register")}
        </a>
      ) : null}
      <DayTabs {...{ words, rows }} day={search.get("day")} form={tracks.length > 0 ? FILTER_FORM : undefined}>
        {tracks.length > 0 ? <TrackFilter {...{ tracks, track }} all={t("programme.allTracks")} /> : null}
      </DayTabs>
      <p className="m-0 text-[0.9em] text-ink-2">{t("programme.zone", { zone: zone.replaceAll("_", " ") })}</p>
      {await calendarLinks(`/feeds/${token}/calendar.ics`, words)}
    </div>,
  )
}
