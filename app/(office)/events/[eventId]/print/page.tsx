import { notFound } from "next/navigation"
import { getLocale, getTranslations } from "next-intl/server"
import { type Choice, PrintChoice } from "@/components/session/documents/print-choice"
import { PrintRecords } from "@/components/session/documents/print-records"
import { StaleEvent } from "@/components/session/documents/stale-event"
import { StalePanel } from "@/components/session/documents/stale-panel"
import { WholeEvent } from "@/components/session/documents/whole-event"
import { LinkButton } from "@/components/ui/button"
import { PageHead } from "@/components/ui/page-head"
import { Callout, EmptyState, Panel } from "@/components/ui/panel"
import { eventTraits } from "@/lib/core/events/rules/assembly"
import { isSmallMeeting } from "@/lib/core/events/schema"
import type { Locale } from "@/lib/kernel/locale"
import { dayLabel, momentLabel, timeLabel } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { type PrintPageData, printPageData } from "@/lib/session/documents/queries/page-data"
import { documentInput } from "@/lib/session/documents/schema"
import { loadOrderedCards } from "@/lib/session/tasks/queries/ordered-cards"
import { loadOutdatedReports } from "@/lib/workflows/reprints/queries/outdated"
import { MeetingPapers } from "./meeting-papers"
import { OtherPrints } from "./other-prints"
import { SchedulePictures } from "./schedule-pictures"

export async function generateMetadata() {
  return { title: (await getTranslations("documents"))("desk.title") }
}

type Props = {
  params: Promise<{ eventId: string }>
  searchParams: Promise<Record<string, string | string[] | undefined>>
}

export default async function PrintPage({ params, searchParams }: Props) {
  const actor = await requireActor()
  const { eventId } = await params
  const asked = await searchParams
  const wanted = documentInput.shape.version.safeParse(asked.version).data ?? "latest"
  const meeting = documentInput.shape.meeting.safeParse(asked.meeting).data
  const pageData = await printPageData(actor, eventId, wanted, meeting, (await getLocale()) as Locale, loadOrderedCards)
  if (!pageData) notFound()
  const t = await getTranslations("documents")
  const reports = await loadOutdatedReports(actor, eventId, clock.now())
  const { sheet } = pageData
  const { zone } = pageData.event
  const small = isSmallMeeting(pageData.event)
  const whole = pageData.version === null ? "draft" : String(pageData.version)
  const version = sheet?.release ? `release:${sheet.release.number}` : whole
  const isProgrammeFirst = !small && !sheet?.dinner && !eventTraits(pageData.event).followsCongressRules
  const wholeEvent = sheet ? (
    <WholeEvent
      eventId={eventId}
      version={whole}
      small={small}
      assembly={sheet.assembly}
      offersAgenda={pageData.offersAgenda}
      offersBadges={pageData.offersBadges}
      programmePapers={pageData.programmePapers}
    >
      <SchedulePictures actor={actor} eventId={eventId} />
    </WholeEvent>
  ) : null
  return (
    <>
      <PageHead
        title={t("desk.title")}
        lead={t(sheet?.dinner ? "dinner.lead" : small ? "desk.smallLead" : "desk.lead")}
      />
      <div className="grid gap-4">
        {small ? null : (
          <PrintChoice
            meeting={sheet?.meeting.id ?? ""}
            meetings={await meetingChoices(pageData)}
            version={version}
            versions={await versionChoices(pageData)}
          />
        )}
        {version === "draft" && !small ? <Callout tone="amber">{t("desk.draftNotice")}</Callout> : null}
        {pageData.hasUnpublishedChanges && version !== "draft" && !small ? (
          <Callout
            tone="amber"
            action={<LinkButton href={`/events/${eventId}/publish`}>{t("desk.publish")}</LinkButton>}
          >
            {t("desk.unpublishedNotice")}
          </Callout>
        ) : null}
        {sheet?.release && !sheet.release.approved ? (
          <Callout tone="amber">{t("desk.unapprovedNotice")}</Callout>
        ) : null}
        {sheet && sheet.rare.length > 0 ? (
          <Callout tone="amber" title={t("rare.title", { count: sheet.rare.length })}>
            <p className="m-0">
              {t("rare.text")}{" "}
              {sheet.rare.map(({ name, characters }) => t("rare.one", { name, characters })).join(t("comma"))}
            </p>
          </Callout>
        ) : null}
        {sheet?.isMealInRows ? <Callout tone="amber">{t("desk.mealInRows")}</Callout> : null}
        <StaleEvent eventId={eventId} stale={pageData.stale} whole={pageData.staleWhole} reports={reports} />
        {isProgrammeFirst ? wholeEvent : null}
        {sheet ? (
          <>
            <StalePanel eventId={eventId} zone={zone} version={version} sheet={sheet} small={small} />
            <MeetingPapers pageData={pageData} sheet={sheet} version={version} />
          </>
        ) : (
          <Panel>
            <EmptyState title={t("desk.nothing")}>{t("desk.nothingHint")}</EmptyState>
          </Panel>
        )}
        {isProgrammeFirst ? null : wholeEvent}
        <OtherPrints
          actor={actor}
          eventId={eventId}
          offersLinks={pageData.offersBadges && pageData.versions.length > 0}
        />
        <PrintRecords pageData={pageData} />
      </div>
    </>
  )
}

async function meetingChoices(pageData: PrintPageData): Promise<Choice[]> {
  const t = await getTranslations("documents")
  const locale = (await getLocale()) as Locale
  const when = (startsAt: string | null): string =>
    startsAt
      ? `${dayLabel(new Date(startsAt), pageData.event.zone, locale)} ${timeLabel(new Date(startsAt), pageData.event.zone, locale)}`
      : ""
  return pageData.meetings.map(({ id, title, startsAt, seated }) => ({
    value: id,
    label: [when(startsAt), title, seated > 0 ? t("desk.seated", { seated }) : ""].filter(Boolean).join(" · "),
  }))
}

/** Releases of the chosen meeting first, approved ones marked; then published versions, then the draft. */
async function versionChoices({ sheet, versions, event }: PrintPageData): Promise<Choice[]> {
  const t = await getTranslations("documents")
  const states = await getTranslations("releases")
  const locale = (await getLocale()) as Locale
  return [
    ...(sheet?.releases ?? [])
      .filter(({ status }) => status !== "WITHDRAWN" && status !== "RETURNED")
      .map(({ number, status, approvedAt, submittedAt }) => ({
        value: `release:${number}`,
        label: t("desk.releaseOption", {
          number,
          state: states(`status.${status}`),
          time: momentLabel(approvedAt ?? submittedAt, event.zone, locale),
        }),
      })),
    ...versions.map(({ number, publishedAt }) => ({
      value: String(number),
      label: t("desk.versionOption", { number, time: publishedAt ? momentLabel(publishedAt, event.zone, locale) : "" }),
    })),
    { value: "draft", label: t("desk.draftOption") },
  ]
}
