import { DayList } from "@/components/session/itinerary/day-list"
import { READ_ONLY } from "@/components/session/itinerary/read-only"
import { feedByToken } from "@/lib/core/accounts/store/feed-links"
import { clock } from "@/lib/platform/clock"
import { programmeFeed } from "@/lib/session/itineraries/queries/feeds/programme"
import { ownDays } from "@/lib/session/itineraries/rules/own-days"
import { calendarLinks } from "./calendar-links"
import { NoPage } from "./column"
import { htmlPage } from "./document"
import { ownWords } from "./words"

/** The public programme of an event. Unknown and ended links, and links of other kinds, get the same answer. */
export async function programmePage(token: string): Promise<Response> {
  const [link, words] = await Promise.all([feedByToken(token), ownWords()])
  const { t } = words
  const programme = link?.kind === "PROGRAMME" ? await programmeFeed(link.subjectId) : null
  if (!programme) {
    const heading = t("programme.gone")
    return htmlPage({ title: heading, status: 404 }, <NoPage title={heading}>{t("programme.goneBody")}</NoPage>)
  }
  const { title, zone, entries } = programme
  const now = clock.now()
  return htmlPage(
    { title },
    <div className="flex flex-col gap-3 px-4">
      <h1 className="m-0 break-words font-bold text-[1.3em]">{title}</h1>
      <p className="m-0 text-ink-2">{t("programme.zone", { zone: zone.replaceAll("_", " ") })}</p>
      {await calendarLinks(`/feeds/${token}/calendar.ics`, words)}
      <DayList {...READ_ONLY} {...{ words, zone, now }} days={ownDays(entries, zone, now).days} views={new Map()} />
    </div>,
  )
}
