import type { Metadata } from "next"
import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { WordLink } from "@/components/session/documents/word-link"
import { FileLink } from "@/components/ui/file-link"
import { PageHead } from "@/components/ui/page-head"
import { Callout } from "@/components/ui/panel"
import { eventFor } from "@/lib/core/events/queries/access"
import { isAreaOn } from "@/lib/core/office/queries/areas"
import { dayOf } from "@/lib/kernel/zoned"
import { visitFor } from "@/lib/logistics/visits/queries/visit"
import { isApprovedLate, outgrewApproval } from "@/lib/logistics/visits/rules/approval"
import { daysText } from "@/lib/logistics/visits/rules/words"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { StateBadge } from "../state-badge"
import { ApprovalPanel } from "./_components/approval-panel"
import { BasicsPanel, CancelledActions } from "./_components/basics-panel"
import { CostsPanel } from "./_components/costs-panel"
import { VisitFindings } from "./_components/findings-panel"
import { LetterPanel } from "./_components/letter-panel"
import { PeoplePanel } from "./_components/people-panel"
import { ProgrammePanel } from "./_components/programme-panel"
import { PromisesPanel } from "./_components/promises-panel"
import { RidesPanel } from "./_components/rides-panel"
import { RoomsPanel } from "./_components/rooms-panel"

type Props = { params: Promise<{ eventId: string }> }

export async function generateMetadata({ params }: Props): Promise<Metadata> {
  const access = await eventFor(await requireActor(), (await params).eventId)
  return { title: access?.event.shortTitle ?? (await getTranslations("visits"))("title") }
}

/** A visit from its letter to its settlement. */
export default async function VisitPage({ params }: Props) {
  const actor = await requireActor()
  const { eventId } = await params
  const now = clock.now()
  const [pageData, t, locale] = await Promise.all([
    visitFor(actor, eventId, now),
    getTranslations("visits"),
    currentLocale(),
  ])
  if (!pageData) notFound()
  const { event, visit } = pageData
  const papers = `/api/events/${eventId}/documents/visit?paper=`
  const today = dayOf(now, event.zone)
  return (
    <>
      <PageHead
        serif
        title={event.title}
        lead={
          <>
            {`${t(`kinds.${visit.kind}`)} · ${daysText(event, locale)} `}
            <StateBadge
              state={visit.state}
              late={isApprovedLate(visit.approval, event)}
              owedFen={visit.owedFen}
              outgrown={outgrewApproval(visit)}
            />
          </>
        }
        actions={
          <>
            {(["plan", "guests", "approval", "list"] as const).map((paper) => (
              <FileLink key={paper} href={`${papers}${paper}`}>
                {t(`papers.${visit.kind}.${paper}`)}
              </FileLink>
            ))}
            {(["plan", "guests"] as const).map((paper) => (
              <WordLink key={paper} href={`${papers}${paper}`} of={t(`papers.${visit.kind}.${paper}`)} />
            ))}
          </>
        }
      />
      <div className="grid gap-4">
        {visit.state === "cancelled" ? (
          <Callout
            tone="amber"
            title={t("states.cancelled")}
            action={pageData.mayRun ? <CancelledActions eventId={eventId} /> : null}
          >
            {t("cancelledBody")}
          </Callout>
        ) : null}
        <VisitFindings pageData={pageData} />
        <div className="grid items-start gap-4 xl:grid-cols-2">
          <BasicsPanel pageData={pageData} />
          <div className="grid min-w-0 gap-4">
            {visit.kind === "reception" ? <LetterPanel pageData={pageData} today={today} /> : null}
            <ApprovalPanel pageData={pageData} today={today} userId={actor.id} />
          </div>
          <PeoplePanel pageData={pageData} side={visit.kind === "reception" ? "guest" : "deputy"} />
          <PeoplePanel pageData={pageData} side="host" />
        </div>
        <ProgrammePanel pageData={pageData} />
        {(await isAreaOn("follow-up")) ? <PromisesPanel actor={actor} eventId={eventId} now={now} /> : null}
        {(await isAreaOn("cars")) ? <RidesPanel pageData={pageData} /> : null}
        <RoomsPanel pageData={pageData} />
        <CostsPanel pageData={pageData} today={today} />
      </div>
    </>
  )
}
