import { redirect } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { AreasForm } from "@/components/core/office/areas-form"
import { officerHome } from "@/components/shell/pages"
import { LinkButton } from "@/components/ui/button"
import { KeepFresh } from "@/components/ui/keep-fresh"
import { PageHead } from "@/components/ui/page-head"
import { getsDriverReports } from "@/lib/cars/car-accounts/queries/reports"
import { mayCreateEvent } from "@/lib/core/events/policy"
import { mayEditOffice } from "@/lib/core/office/policy"
import { backupCopyFor } from "@/lib/core/office/queries/backup-copy"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { proposedAreas } from "@/lib/core/office/schema/areas"
import { isOfficer } from "@/lib/kernel/actor"
import { isCongressOffice } from "@/lib/kernel/office-profile"
import { dayLabel } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { isDemo } from "@/lib/platform/demo-mailbox"
import { currentLocale } from "@/lib/platform/i18n"
import { untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { loadUnsentChanges } from "@/lib/workflows/by-hand/queries/unsent-changes"
import { loadUpcomingWork } from "@/lib/workflows/by-hand/queries/upcoming"
import { waitingFor } from "@/lib/workflows/inbox/queries/waiting"
import { mayHoldMeetings } from "@/lib/workflows/small-meetings/policy"
import { firstSteps, hasPublished } from "@/lib/workflows/start/queries/office"
import { todayFor } from "@/lib/workflows/today/queries/today"
import { lastEventWithStep } from "@/lib/workflows/undo/queries/list"
import { chooseAreasAction } from "../(settings)/rooms/settings/actions"
import { BackupCopyReminder } from "../backup-copy"
import { BackupKeyReminder } from "../backup-key-reminder"
import { StepButtons } from "../history/step-buttons"
import { FirstStepsPanel } from "./_set-up/first-steps"
import { EventsPanel, WeekStrip } from "./ahead-panels"
import { BeginPanel } from "./begin-panel"
import { LeadersPanel, MeetingsPanel } from "./day-panels"
import { DemoGuide } from "./demo-guide"
import { SharingQuestion } from "./sharing-question"
import { UntoldPanel } from "./untold/untold-panel"
import { WaitingPanel } from "./waiting-panel"

export async function generateMetadata() {
  return { title: (await getTranslations("shell"))("nav.today") }
}

export default async function TodayPage({ searchParams }: { searchParams: Promise<{ all?: string; guide?: string }> }) {
  const [actor, locale, t, asked] = await Promise.all([
    requireActor(),
    currentLocale(),
    getTranslations("today"),
    searchParams,
  ])
  if (isOfficer(actor.role)) redirect(officerHome(actor))
  const now = clock.now()
  const [found, items, steps, settings, decidedIn, getsReports, untold, unsent, copy] = await Promise.all([
    todayFor(actor, now, locale),
    waitingFor(actor, now, locale),
    firstSteps(actor, now, asked.guide !== undefined),
    officeSettingsOf(),
    lastEventWithStep(actor, "leave"),
    getsDriverReports(actor),
    untoldFor(actor, now),
    loadUnsentChanges(actor, now),
    backupCopyFor(actor, now),
  ])
  const { zone, events, isEmpty } = found
  const mayCreate = mayCreateEvent(actor)
  const keepsDoors = actor.role === "DOOR"
  const [next] = events
  const asksForAreas = mayEditOffice(actor) && settings.asksForAreas && (steps !== null || !(await hasPublished()))
  const upcoming = asksForAreas ? await loadUpcomingWork(actor, now, untold.matters) : []
  const lead = [
    ...found.phrases,
    ...(next ? [t("countdown", { event: next.shortTitle, days: Math.max(0, next.daysLeft) })] : []),
  ].join(" · ")
  const newMeeting = (
    <LinkButton tone="primary" href="/meetings/new">
      {t("newMeeting")}
    </LinkButton>
  )
  // A congress sets up its directory first. Others can plan an event at once.
  const begin = isEmpty ? <BeginPanel mayCreate={mayCreate} newMeeting={steps ? null : newMeeting} /> : null
  const setUp =
    steps || asksForAreas ? (
      <div className="mb-4 flex flex-col gap-4 xl:flex-row xl:items-start">
        {steps ? (
          <div className="min-w-0 xl:flex-[4]">
            <FirstStepsPanel steps={steps} copy={copy} />
          </div>
        ) : null}
        {asksForAreas ? (
          <AreasForm
            isProposal
            on={proposedAreas(upcoming.map(({ area }) => area))}
            upcoming={upcoming}
            save={chooseAreasAction}
            className="xl:flex-[3]"
          />
        ) : null}
      </div>
    ) : null
  const column = "flex min-w-0 flex-col gap-4 empty:hidden"
  return (
    <>
      {getsReports ? <KeepFresh seconds={30} /> : null}
      <PageHead
        serif
        title={dayLabel(now, zone, locale)}
        lead={lead}
        actions={
          <>
            {decidedIn ? <StepButtons area="leave" eventId={decidedIn} /> : null}
            <LinkButton href="/rooms/week-list">{t("weekList")}</LinkButton>
            {mayHoldMeetings(actor) ? <LinkButton href="/meetings/chart">{t("quickChart")}</LinkButton> : null}
            {(mayCreate ? steps || !isEmpty : mayHoldMeetings(actor)) ? newMeeting : null}
          </>
        }
      />
      {isDemo() ? <DemoGuide organises={mayCreate} sessionId={next?.id} /> : null}
      {asked.guide === undefined ? null : setUp}
      <div className="flex flex-col gap-x-4 *:mb-4 xl:flex-row xl:items-start">
        <div className={`${column} xl:flex-[5]`}>
          {keepsDoors ? <MeetingsPanel found={found} keepsDoors /> : null}
          {events.length > 0 ? <EventsPanel events={events} locale={locale} /> : null}
          <WaitingPanel items={items} showsAll={asked.all !== undefined} now={now} zone={zone} locale={locale} />
          {items.length + untold.people + unsent.length === 0 && !isEmpty && !keepsDoors ? (
            <p className="m-0 text-ink-2">{t("waiting.none")}</p>
          ) : null}
        </div>
        <div className={`${column} xl:flex-[4]`}>
          {keepsDoors ? null : <MeetingsPanel found={found} keepsDoors={false} />}
          <LeadersPanel found={found} />
        </div>
      </div>
      <UntoldPanel actor={actor} now={now} matters={untold.matters} people={untold.people} unsent={unsent} />
      {mayEditOffice(actor) && settings.sharing === "unasked" ? <SharingQuestion /> : null}
      {isCongressOffice() ? null : begin}
      {asked.guide === undefined ? setUp : null}
      {isCongressOffice() ? begin : null}
      <BackupCopyReminder copy={copy} />
      {mayEditOffice(actor) ? <BackupKeyReminder /> : null}
      <WeekStrip found={found} locale={locale} keepsDoors={keepsDoors} />
    </>
  )
}
