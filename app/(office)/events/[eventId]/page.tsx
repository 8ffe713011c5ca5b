import { notFound, redirect } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { AwaitedNames } from "@/app/(office)/events/[eventId]/people/awaited-names"
import { FindingList } from "@/components/core/findings/finding-list"
import { labelOutdatedReport } from "@/components/session/documents/outdated-report-label"
import { Badge } from "@/components/ui/badge"
import { LinkButton } from "@/components/ui/button"
import { PageHead } from "@/components/ui/page-head"
import { EmptyState, Panel } from "@/components/ui/panel"
import { containedMeeting } from "@/lib/core/events/queries/container"
import { loadWhomToAsk } from "@/lib/core/events/queries/sharing"
import { assemblyOf, eventTraits } from "@/lib/core/events/rules/assembly"
import { eventDays } from "@/lib/core/events/rules/event-days"
import { isVisit } from "@/lib/core/events/schema"
import { CATEGORIES } from "@/lib/core/people/schema"
import { messageOfData } from "@/lib/kernel/sentence"
import { blocksPublishing } from "@/lib/kernel/severity"
import { dayOf } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { type Overview, overviewFor } from "@/lib/workflows/readiness/queries/overview"
import { findingWords } from "@/lib/workflows/readiness/queries/words"
import { loadOutdatedReports } from "@/lib/workflows/reprints/queries/outdated"
import { guideFor } from "@/lib/workflows/start/queries/guide"
import { WhomToAsk } from "../../whom-to-ask"
import { DayStrip } from "./_overview/day-strip"
import { DoorsPanel } from "./_overview/doors-panel"
import { DuePanel } from "./_overview/due-panel"
import { GuideLink } from "./_overview/guide-link"
import { NextPanel } from "./_overview/next-panel"
import { OutdatedPrints } from "./_overview/outdated-prints"
import { ReceiptsPanel } from "./_overview/receipts-panel"
import { ShortOverview } from "./_overview/short-overview"
import { TaskLine } from "./tasks/task-line"
import { UntoldOwners } from "./tasks/untold-owners"

async function describeEvent(found: Overview, daysLeft: number): Promise<string> {
  const t = await getTranslations("overview")
  const { event, quorum, majority } = found
  const people = CATEGORIES.flatMap((category) =>
    found.byCategory[category]
      ? [`${t(`categories.${category}`, { assembly: assemblyOf(event) })} ${found.byCategory[category]}`]
      : [],
  )
  const hasQuorum = found.byCategory.DEPUTY && eventTraits(event).followsCongressRules
  return [
    daysLeft > 0 && t("daysLeft", { days: daysLeft }),
    ...people,
    hasQuorum && t("thresholds", { quorum, majority }),
  ]
    .filter(Boolean)
    .join(" · ")
}

export default async function OverviewPage({ params }: { params: Promise<{ eventId: string }> }) {
  const actor = await requireActor()
  const { eventId } = await params
  const [found, t] = await Promise.all([
    overviewFor(actor, eventId, clock.now(), eventDays),
    getTranslations("overview"),
  ])
  if (!found) return <WhomToAsk {...((await loadWhomToAsk(actor, { id: eventId })) ?? notFound())} />
  if (isVisit(found.event)) redirect(`/visits/${eventId}`)
  const small = await containedMeeting(eventId)
  if (small) redirect(`/meetings/${small.id}`)
  const { event, findings, hasMeetings, version } = found
  const now = clock.now()
  const base = `/events/${eventId}`
  const daysLeft = (Date.parse(event.startsOn) - Date.parse(dayOf(now, event.zone))) / 86_400_000
  const waiting = (await waitingFor(actor, now, await currentLocale())).filter((item) => item.eventId === eventId)
  const blocking = findings.filter(blocksPublishing).length
  const words = findingWords(await currentLocale(), event.zone)
  const lines = findings.map((finding) => ({
    finding,
    text: words.finding(finding),
    cure: finding.cure && { ...finding.cure, text: words.cure(finding, finding.cure.sentence) },
  }))
  const documents = await getTranslations("documents")
  const outdated = [
    ...lines
      .slice(blocking)
      .filter(({ finding }) => finding.mendedAt === "print")
      .map(({ text }) => text),
    ...(await loadOutdatedReports(actor, eventId, now)).map((report) => labelOutdatedReport(documents, report)),
  ]
  const reminders = lines.slice(blocking).filter(({ finding }) => finding.mendedAt !== "print")

  const guide = eventTraits(event).hasShortMenu && found.stage !== "archived" ? await guideFor(actor, eventId) : null
  if (guide)
    return (
      <ShortOverview guide={guide} overview={found} daysLeft={daysLeft}>
        {waiting.length > 0 ? <NextPanel base={base} steps={[]} waiting={waiting} isSecondary /> : null}
        <OutdatedPrints base={base} sentences={outdated} />
      </ShortOverview>
    )
  return (
    <>
      <PageHead
        serif
        title={event.title}
        lead={await describeEvent(found, daysLeft)}
        actions={
          actor.role === "DOOR" || found.stage === "archived" ? null : (
            <LinkButton href={`${base}/publish`}>
              {found.pending
                ? messageOfData(t, `pending.${found.pending}`)
                : t("toPublish", { number: (version?.number ?? 0) + 1 })}
            </LinkButton>
          )
        }
      />
      {found.mayRun && !version && found.stage !== "archived" ? <GuideLink base={base} /> : null}
      {found.mayRun || waiting.length > 0 ? (
        <NextPanel base={base} steps={found.mayRun ? found.steps : []} waiting={waiting} />
      ) : null}
      <AwaitedNames eventId={eventId} className="mb-4" />
      <DayStrip eventId={eventId} days={found.days} zone={event.zone} />
      {actor.role === "DOOR" ? (
        <DoorsPanel base={base} zone={event.zone} doors={found.doors} />
      ) : (
        <div className="grid items-start gap-4 lg:grid-cols-3">
          <Panel
            className="lg:col-span-2"
            title={
              <>
                {t("mustSolve")} <Badge tone={blocking > 0 ? "seal" : "pine"}>{blocking}</Badge>
              </>
            }
            aside={found.waived > 0 ? t("waived", { count: found.waived }) : null}
          >
            {blocking === 0 ? (
              <EmptyState title={t("allClear")}>{hasMeetings ? t("allClearBody") : null}</EmptyState>
            ) : (
              <FindingList
                event={event}
                lines={lines.slice(0, blocking)}
                editable={found.mayEditMeetings}
                waiving={null}
              />
            )}
            {reminders.length > 0 ? (
              <details className="border-line-2 border-t">
                <summary className="min-h-11 px-4 py-2.5 text-blue">
                  {t("showWarnings", { count: reminders.length })}
                </summary>
                <FindingList event={event} lines={reminders} editable={found.mayEditMeetings} waiving={null} />
              </details>
            ) : null}
          </Panel>
          <div className="flex min-w-0 flex-col gap-4">
            <OutdatedPrints base={base} sentences={outdated} />
            {found.receipts.total > 0 ? (
              <ReceiptsPanel base={base} receipts={found.receipts} replies={found.replies} slowest={found.slowest} />
            ) : null}
            {found.due.length > 0 || found.mayPlanTasks ? (
              <UntoldOwners eventId={event.id} maySend={found.mayPlanTasks}>
                <DuePanel base={base} zone={event.zone} tasks={found.due} now={now}>
                  {found.mayPlanTasks && found.stage !== "archived" ? <TaskLine event={event} /> : null}
                </DuePanel>
              </UntoldOwners>
            ) : null}
            {version?.since && version.since.changes > 0 ? (
              <p className="m-0 text-[14px] text-ink-2">
                {t("changesSince", { number: version.number, ...version.since })}
              </p>
            ) : null}
          </div>
        </div>
      )}
    </>
  )
}
