import type { Metadata } from "next"
import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { LinkButton } from "@/components/ui/button"
import { PageHead } from "@/components/ui/page-head"
import { eventTraits } from "@/lib/core/events/rules/assembly"
import { eventDays } from "@/lib/core/events/rules/event-days"
import { publishesDirectly } from "@/lib/core/events/schema"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { publishPageData } from "@/lib/workflows/publishing/queries/page-data"
import { overviewFor } from "@/lib/workflows/readiness/queries/overview"
import { guideFor } from "@/lib/workflows/start/queries/guide"
import { JobRows } from "../_overview/job-rows"
import { CheckerStep } from "./_components/checker-step"
import { FilesStep } from "./_components/files-step"
import { OwnersStep } from "./_components/owners-step"
import { DirectoryStep, HeadsStep, OrdinalStep, RanksStep } from "./_components/people-steps"
import { BlockersStep, SeatsStep } from "./_components/plan-steps"
import { PublishStep } from "./_components/publish-step"
import { Understood } from "./_components/understood"

export async function generateMetadata(): Promise<Metadata> {
  return { title: (await getTranslations("start"))("guide.title") }
}

export default async function GuidePage({ params }: { params: Promise<{ eventId: string }> }) {
  const actor = await requireActor()
  const { eventId } = await params
  const guide = await guideFor(actor, eventId)
  const pageData = guide && (await publishPageData(actor, eventId))
  if (!guide || !pageData) notFound()
  const t = await getTranslations("start")
  const overview = eventTraits(guide.event).hasShortMenu
    ? await overviewFor(actor, eventId, clock.now(), eventDays)
    : null
  const hasMeetings = guide.meetings.length > 0
  return (
    <>
      <PageHead title={t("guide.title")} lead={t("guide.lead", { title: guide.event.title })} />
      <FilesStep
        eventId={eventId}
        isQuick={eventTraits(guide.event).hasQuickImports}
        complete={hasMeetings && guide.people.length > 0}
        understood={<Understood guide={guide} />}
      >
        {overview ? (
          <JobRows guide={guide} overview={overview} />
        ) : (
          <>
            <OrdinalStep guide={guide} />
            <HeadsStep guide={guide} />
            <RanksStep guide={guide} />
            <DirectoryStep guide={guide} />
            <OwnersStep eventId={eventId} areas={guide.areas} staff={guide.staff} hasMeetings={hasMeetings} />
            <BlockersStep guide={guide} />
            <SeatsStep guide={guide} />
            {publishesDirectly(guide.event) ? (
              <div className="p-4">
                <LinkButton tone="primary" href={`/events/${eventId}/publish`}>
                  {(await getTranslations("review"))("title")}
                </LinkButton>
              </div>
            ) : (
              <>
                <CheckerStep eventId={eventId} checkers={guide.checkers} />
                <PublishStep guide={guide} pageData={pageData} actorId={actor.id} />
              </>
            )}
          </>
        )}
      </FilesStep>
    </>
  )
}
