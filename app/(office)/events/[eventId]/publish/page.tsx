import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { z } from "zod"
import { FindingList } from "@/components/core/findings/finding-list"
import { FindingsPanel } from "@/components/core/findings/findings-panel"
import { DryRunButton } from "@/components/core/notices/dry-run-button"
import { ComparisonPanel } from "@/components/session/itinerary/comparison-panel"
import { OpenProposal } from "@/components/session/itinerary/open-proposal"
import { PublishButtons } from "@/components/session/itinerary/publish-buttons"
import { ReleaseList } from "@/components/session/itinerary/release-list"
import { VersionHistory } from "@/components/session/itinerary/version-history"
import { LinkButton } from "@/components/ui/button"
import { PageHead } from "@/components/ui/page-head"
import { EmptyState, Panel } from "@/components/ui/panel"
import { eventFor } from "@/lib/core/events/queries/access"
import { checkerChoices } from "@/lib/core/events/queries/checkers"
import { assemblyOf } from "@/lib/core/events/rules/assembly"
import { publishesDirectly } from "@/lib/core/events/schema"
import { maySendNotices } from "@/lib/core/notices/policy"
import { textIn } from "@/lib/kernel/worded"
import { momentLabel } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { currentLocale } from "@/lib/platform/i18n"
import { draftSince } from "@/lib/session/itineraries/queries/draft-since"
import { compareVersions, publishPageData } from "@/lib/workflows/publishing/queries/page-data"
import { findingWords } from "@/lib/workflows/readiness/queries/words"
import { unwaiveFindingAction, waiveFindingAction } from "../actions"
import { tryPublishingAction } from "../notices/actions"
import { SignUpWarning } from "../schedule/sign-up-warning"
import { checkAction, proposeAction, publishAction, returnAction, withdrawAction } from "./actions"
import { ProgrammePanel } from "./programme-panel"
import { PublishDraftPanel } from "./publish-draft-panel"

type Props = { params: Promise<{ eventId: string }>; searchParams: Promise<{ from?: string; to?: string }> }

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
  return { title: (await getTranslations("publishing"))("title") }
}

export default async function PublishPage({ params, searchParams }: Props) {
  const actor = await requireActor()
  const { eventId } = await params
  const pageData = await publishPageData(actor, eventId)
  if (!pageData) notFound()
  const [t, locale] = await Promise.all([getTranslations("publishing"), currentLocale()])
  const asked = pair.safeParse(await searchParams)
  const compared = asked.success ? await compareVersions(actor, eventId, asked.data.from, asked.data.to) : null
  const { event, open, published, next, mayRun, mayCheck } = pageData
  const later = open ? (await draftSince(event, open)).changes : 0
  const { blockers, warnings, waived } = pageData.readiness
  const { zone } = event
  const isDirect = publishesDirectly(event) && !open
  const nextNumber = (published?.number ?? 0) + 1
  const lead = published?.publishedAt
    ? t("lead", { number: published.number ?? 0, time: momentLabel(published.publishedAt, zone, locale) })
    : t("leadNone")
  const words = findingWords(locale, zone)
  const waiving = mayRun ? { waive: waiveFindingAction, unwaive: unwaiveFindingAction } : null
  const back = (
    <LinkButton size="sm" href={`/events/${eventId}/publish`}>
      {t("backToNext")}
    </LinkButton>
  )
  return (
    <>
      <SignUpWarning eventId={eventId} />
      <PageHead
        title={t("title")}
        lead={
          open || isDirect || blockers.length === 0 ? lead : `${lead} · ${t("blocked", { count: blockers.length })}`
        }
        actions={
          <PublishButtons
            eventId={eventId}
            zone={zone}
            open={open && { id: open.id, status: open.status === "CHECKED" ? "CHECKED" : "PROPOSED" }}
            nextNumber={nextNumber}
            affected={pageData.toTell}
            blockers={blockers.length}
            mayRun={mayRun && !isDirect}
            mayCheck={mayCheck}
            checkers={mayRun && !open ? await checkerChoices(actor, eventId) : []}
            actions={ACTIONS}
          />
        }
      />
      <div className="flex flex-col gap-4">
        {isDirect && mayRun ? <PublishDraftPanel actor={actor} pageData={pageData} /> : null}
        {open ? <OpenProposal version={open} zone={zone} own={actor.id === open.authorId} later={later} /> : null}
        {open && maySendNotices(actor, (await eventFor(actor, eventId))?.membership ?? null) ? (
          <div>
            <DryRunButton action={tryPublishingAction} input={{ eventId }} />
          </div>
        ) : null}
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
        <FindingsPanel
          event={event}
          lines={[...blockers, ...waived].map((finding) => ({ finding, text: words.finding(finding) }))}
          title={t("blockers")}
          aside={t("blockersAside", { warnings: warnings.length, waived: waived.length })}
          empty={blockers.length === 0 ? <EmptyState title={t("blockersNone")} /> : null}
          waiving={waiving}
        />
        {warnings.length > 0 ? (
          <details className="overflow-hidden rounded-lg border border-line bg-white">
            <summary className="cursor-pointer px-4 py-2.5 font-medium">
              {t("warnings", { count: warnings.length })}
            </summary>
            <FindingList
              event={event}
              lines={warnings.map((finding) => ({ finding, text: words.finding(finding) }))}
              explained
              waiving={waiving}
            />
          </details>
        ) : null}
        {pageData.follows.length > 0 && !compared ? (
          <Panel title={t("follows")} padded>
            <ul className="m-0 pl-5">
              {pageData.follows.flatMap(({ title, lines }) =>
                lines.map((line) => (
                  <li key={textIn(title, locale) + textIn(line, locale)}>
                    <strong>{textIn(title, locale)}</strong> {textIn(line, locale)}
                  </li>
                )),
              )}
            </ul>
          </Panel>
        ) : null}
        {compared ? (
          <ComparisonPanel comparison={compared} zone={zone} actions={back} />
        ) : (
          <ComparisonPanel comparison={next} zone={zone} />
        )}
        {published ? <ProgrammePanel actor={actor} eventId={eventId} /> : null}
        {publishesDirectly(event) ? null : <ReleaseList {...{ eventId, zone }} releases={pageData.releases} />}
        {isDirect && pageData.history.length === 0 ? null : (
          <VersionHistory eventId={eventId} zone={zone} assembly={assemblyOf(event)} history={pageData.history} />
        )}
      </div>
    </>
  )
}
