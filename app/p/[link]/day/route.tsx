import type { ReactNode } from "react"
import { calendarLinks } from "@/app/_link/calendar-links"
import { crashPage, gonePage } from "@/app/_link/document"
import { linkPage } from "@/app/_link/frame"
import { LINK } from "@/app/_link/parts"
import { ownWords, resultIn } from "@/app/_link/words"
import { PostForm } from "@/components/session/itinerary/post-form"
import { FactList } from "@/components/ui/fact-list"
import { namedOptions } from "@/components/ui/field-group"
import { Choice, Fold, Line, Send, Tick } from "@/components/ui/link-fields"
import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { dutyFor } from "@/lib/day/duty/queries"
import { incidentFactsOf } from "@/lib/day/incidents/queries"
import { withOfficePlans } from "@/lib/day/incidents/queries/office-plans"
import { contingencyRows } from "@/lib/day/incidents/rules"
import { meetingsWithSheets } from "@/lib/day/run-sheet/queries/sheets"
import { dayAndTime } from "@/lib/kernel/zoned"
import { clock } from "@/lib/platform/clock"
import { wordsFor } from "@/lib/platform/messages"
import { route } from "@/lib/platform/route"
import { OwnDuty } from "./own-duty"

const Part = ({ id, title, children }: { id: string; title: string; children: ReactNode }) => (
  <section id={id} className="flex flex-col gap-2 border-line border-t pt-3">
    <h2 className="m-0 font-bold text-[1.1em]">{title}</h2>
    {children}
  </section>
)

async function dayPage(link: string, search: URLSearchParams): Promise<Response> {
  const delegate = await delegateByToken(link, "duty")
  const pageData = delegate && (await dutyFor(delegate, delegate.eventId, clock.now()))
  if (!delegate || !pageData) return gonePage()
  const [words, meetings, { plans: own }] = await Promise.all([
    ownWords(),
    meetingsWithSheets(pageData.event.id),
    incidentFactsOf(pageData.event.id),
  ])
  const { locale } = words
  const { officePlans, nameOf } = await withOfficePlans(delegate, pageData.event.id, own, pageData.nameOf)
  const plans = [...own, ...officePlans]
  const heading = pageData.event.kind === "office" ? wordsFor(locale, "duty")("office.own") : words.t("onTheDay")
  const t = wordsFor(locale, "incidents")
  const called = meetings.flatMap(({ id, title, startsAt, runSheet }) =>
    runSheet && startsAt ? (
      <a key={id} href={`/p/${link}/live/${id}`} className={LINK}>
        {dayAndTime(startsAt, pageData.event.zone, locale)} {title}
      </a>
    ) : (
      []
    ),
  )
  return linkPage(
    { home: `/p/${link}`, title: heading, ...resultIn(search, words) },
    <>
      <a href="#incidents" className={LINK}>
        {t("report")}
      </a>
      {called.length > 0 ? (
        <Part id="live" title={wordsFor(locale, "live")("title")}>
          {called}
        </Part>
      ) : null}
      <Part id="duty" title={wordsFor(locale, "duty")("mine")}>
        <OwnDuty pageData={pageData} link={link} words={words} />
        {await calendarLinks(`/p/${link}/duty.ics`, words)}
      </Part>
      <Part id="incidents" title={t("title")}>
        {pageData.incidents.map(({ id, title, place }) => (
          <p key={id} className="m-0 text-seal">
            ● {t("open")} · {title} · {place}
          </p>
        ))}
        <PostForm link={link} name="report-incident" fields={{}}>
          <Choice name="planId" label={t("kind")}>
            {namedOptions([...plans.map(({ id, title }) => ({ id, name: title })), { id: "other", name: t("other") }])}
          </Choice>
          <Line name="place" label={t("place")} value="" required max={60} />
          <Line name="text" label={t("what")} value="" max={2000} />
          <Tick name="another">{t("another")}</Tick>
          <Send>{t("report")}</Send>
        </PostForm>
        {plans.map((plan) => (
          <Fold key={plan.id} title={plan.title}>
            <FactList rows={contingencyRows(plan, nameOf, t)} />
          </Fold>
        ))}
      </Part>
    </>,
  )
}

/** Run sheets, duty and incidents for those who work at the event and have no account. */
export const GET = route({}, async (request: Request, { params }: { params: Promise<{ link: string }> }) =>
  dayPage((await params).link, new URL(request.url).searchParams).catch(crashPage),
)
