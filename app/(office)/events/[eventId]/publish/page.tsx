import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import type { ReactElement } from "react"
import { z } from "zod"
import { ComparisonPanel } from "@/components/session/itinerary/comparison-panel"
import { OpenProposal } from "@/components/session/itinerary/open-proposal"
import { PublishButtons } from "@/components/session/itinerary/publish-buttons"
import { ReleaseList } from "@/components/session/itinerary/release-list"
import { VersionHistory } from "@/components/session/itinerary/version-history"
import { LinkButton } from "@/components/ui/button"
import { PageHead } from "@/components/ui/page-head"
import { Callout, Panel } from "@/components/ui/panel"
import { assemblyOf } from "@/lib/core/events/rules/assembly"
import { isSmallMeeting } from "@/lib/core/events/schema"
import { textIn } from "@/lib/kernel/worded"
import { momentLabel } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { changeToCheck } from "@/lib/workflows/late-change/queries/to-check"
import { compareVersions, type PublishPageData, publishPageData } from "@/lib/workflows/publishing/queries/page-data"
import { countLeftOut, type ListedChange, listChanges } from "@/lib/workflows/review/queries/changes"
import { loadCheckers } from "@/lib/workflows/review/queries/checkers"
import { goesOutUnchecked } from "@/lib/workflows/small-meetings/queries/meeting"
import { UnmatchedWarning } from "../schedule/unmatched-warning"
import { CheckTurnedOff, FollowUpLinks, NoMail, UpToDate } from "./_components/callouts"
import { ChangesPanel } from "./_components/changes-panel"
import { CheckStep } from "./_components/check-step"
import { DraftFindings } from "./_components/draft-findings"
import { Review } from "./_components/review"
import { SubmittedMessages } from "./_components/submitted-messages"
import { checkAction, proposeAction, publishAction, returnAction, withdrawAction } from "./actions"
import { ProgrammePanel } from "./programme-panel"

type Props = {
  params: Promise<{ eventId: string }>
  searchParams: Promise<{ from?: string; to?: string; again?: string; only?: string; more?: string }>
}

/** A first version has no differences to show, so its checker reads these pages. */
const FIRST_LOOK = ["schedule", "people", "seating"] as const
const ACTIONS = {
  propose: proposeAction,
  check: checkAction,
  giveBack: returnAction,
  withdraw: withdrawAction,
  publish: publishAction,
}
const pair = z.object({ from: z.coerce.number().int().min(1), to: z.coerce.number().int().min(1) })

export async function generateMetadata() {
  return { title: (await getTranslations("review"))("title") }
}

type StandingProps = {
  pageData: PublishPageData
  changes: readonly ListedChange[] | null
  lead: string
  actorId: string
}

/** The page while nothing can be chosen: a version is submitted, all is published, or the reader does not run the event. */
async function Standing({ pageData, changes, lead, actorId }: StandingProps): Promise<ReactElement> {
  const [t, review, locale] = await Promise.all([
    getTranslations("publishing"),
    getTranslations("review"),
    currentLocale(),
  ])
  const { event, open, published, mayRun, mayCheck } = pageData
  const { id: eventId, zone } = event
  const buttons = open && (
    <PublishButtons
      {...{ eventId, zone, mayRun, mayCheck }}
      open={{ id: open.id, status: open.status === "CHECKED" ? "CHECKED" : "PROPOSED" }}
      nextNumber={(published?.number ?? 0) + 1}
      affected={pageData.toTell}
      blockers={0}
      checkers={[]}
      actions={ACTIONS}
    />
  )
  const later = open ? await countLeftOut(event, open) : 0
  const ofDraft = open && mayRun ? await listChanges(event, clock.now(), locale) : null
  const hasMore = ofDraft !== null && (later > 0 || ofDraft.some(({ isSubmitted }) => !isSubmitted))
  return (
    <>
      <PageHead title={review("title")} lead={lead} actions={buttons} />
      <div className="mb-4 flex flex-col gap-4">
        {open ? <OpenProposal version={open} zone={zone} own={actorId === open.authorId} later={later} /> : null}
        {hasMore ? (
          <div>
            <LinkButton href={`/events/${eventId}/publish?more=1`}>{review("replaces.button")}</LinkButton>
          </div>
        ) : null}
        {!open && published && mayRun ? <UpToDate eventId={eventId} version={published} /> : null}
        {open && !published ? (
          <p className="m-0 flex flex-wrap items-center gap-2">
            {t("lookFirst")}
            {FIRST_LOOK.map((page) => (
              <LinkButton key={page} size="sm" href={`/events/${eventId}/${page}`}>
                {t(`look.${page}`)}
              </LinkButton>
            ))}
          </p>
        ) : null}
        <div className={open && mayRun ? "grid items-start gap-4 lg:grid-cols-2" : undefined}>
          <div className="flex min-w-0 flex-col gap-4">
            {changes?.length ? <ChangesPanel eventId={eventId} changes={changes} /> : null}
            {pageData.follows.length > 0 ? (
              <Panel title={t("follows")} padded>
                <ul className="m-0 pl-5">
                  {[...new Set(pageData.follows.flatMap(({ lines }) => lines.map((line) => textIn(line, locale))))].map(
                    (text) => (
                      <li key={text}>{text}</li>
                    ),
                  )}
                </ul>
              </Panel>
            ) : null}
            <DraftFindings pageData={pageData} />
          </div>
          {open && mayRun ? <SubmittedMessages eventId={eventId} versionId={open.id} /> : null}
        </div>
      </div>
    </>
  )
}

async function InvitationLink({ eventId }: { eventId: string }) {
  return (
    <LinkButton size="sm" href={`/events/${eventId}/notices/invitation`}>
      {(await getTranslations("mailings"))("invitation.edit")}
    </LinkButton>
  )
}

export default async function PublishPage({ params, searchParams }: Props) {
  const actor = await requireActor()
  const { eventId } = await params
  const [t, locale, query] = await Promise.all([getTranslations("publishing"), currentLocale(), searchParams])
  const toCheck = Object.keys(query).length === 0 ? await changeToCheck(actor, eventId) : null
  if (toCheck) return <CheckStep found={toCheck} />
  const pageData = await publishPageData(actor, eventId)
  if (!pageData) notFound()
  const review = await getTranslations("review")
  const asked = pair.safeParse(query)
  const compared = asked.success ? await compareVersions(actor, eventId, asked.data.from, asked.data.to) : null
  const { event, open, published, next, mayRun } = pageData
  const { zone, draftRevision } = event
  const replaces = open && published && mayRun && (query.more ?? query.only) !== undefined ? open : null
  const changes = await listChanges(event, clock.now(), locale, replaces ? undefined : open?.id)
  const isDirect = await goesOutUnchecked(actor, event)
  const number = (published?.number ?? 0) + 1
  const isToReview = mayRun && (!open || replaces !== null) && (changes?.length !== 0 || query.again === String(number))
  const lead = published?.publishedAt
    ? t("lead", { number: published.number ?? 0, time: momentLabel(published.publishedAt, zone, locale) })
    : t("leadNone")
  const back = (
    <LinkButton size="sm" href={`/events/${eventId}/publish`}>
      {t("backToNext")}
    </LinkButton>
  )
  return (
    <>
      <UnmatchedWarning eventId={eventId} />
      {isToReview && !compared ? (
        <Review
          key={number}
          draft={{ eventId, draftRevision, number }}
          {...{ zone, lead, changes }}
          only={query.only}
          messageActions={!published && !isSmallMeeting(event) && <InvitationLink eventId={eventId} />}
          route={{
            isDirect,
            mayGoAhead: published !== null && event.settings.checkAfterwards,
            checkers: isDirect ? [] : await loadCheckers(actor, event),
          }}
          findings={<DraftFindings pageData={pageData} />}
          blockerCount={pageData.readiness.blockers.length}
        >
          {replaces ? <Callout title={review("replaces.title", { name: replaces.authorName })} /> : null}
          {published && published.number !== 1 ? <FollowUpLinks eventId={eventId} versionId={published.id} /> : null}
          {isDirect && pageData.toTell > 0 ? <NoMail actor={actor} /> : null}
        </Review>
      ) : compared ? (
        <PageHead title={t("title")} lead={lead} />
      ) : (
        <Standing {...{ pageData, changes, lead }} actorId={actor.id} />
      )}
      <div className="flex flex-col gap-4">
        {compared ? <ComparisonPanel comparison={compared} zone={zone} actions={back} /> : null}
        {!compared && !(isToReview && published) && (open || !published || next.people.length > 0) ? (
          <ComparisonPanel comparison={next} zone={zone} />
        ) : null}
        {published && !isSmallMeeting(event) ? <ProgrammePanel actor={actor} eventId={eventId} /> : null}
        {isDirect ? null : <ReleaseList {...{ eventId, zone }} releases={pageData.releases} />}
        {isDirect && pageData.history.length === 0 ? null : (
          <VersionHistory eventId={eventId} zone={zone} assembly={assemblyOf(event)} history={pageData.history} />
        )}
        {isDirect && mayRun ? <CheckTurnedOff event={event} /> : null}
      </div>
    </>
  )
}
