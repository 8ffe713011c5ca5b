import { useLocale, useTranslations } from "next-intl"
import { getTranslations } from "next-intl/server"
import type { ReactElement } from "react"
import { ActionButton } from "@/components/ui/action-form"
import { LinkButton } from "@/components/ui/button"
import { listUnmatchedSessions } from "@/lib/core/meetings/queries/unmatched"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { RANKS_PATH } from "@/lib/core/people/rules/ranks-path"
import { listed } from "@/lib/kernel/listed"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { untoldFor } from "@/lib/workflows/by-hand/queries/list"
import type { Overview } from "@/lib/workflows/readiness/queries/overview"
import { findingWords } from "@/lib/workflows/readiness/queries/words"
import type { Guide } from "@/lib/workflows/start/queries/guide"
import { moveIn } from "@/lib/workflows/start/rules/gaps"
import { moveMeetingsAction } from "../schedule/actions"
import { seatEverybodyAction } from "../seating/actions"
import { JobLink, JobRow } from "./job-row"

type Props = { guide: Guide; overview: Overview }
type RowProps = Props & { base: string }

function PeopleRow({ guide: { people, ranks, placeholders }, overview, base }: RowProps): ReactElement {
  const t = useTranslations("overview.jobs.people")
  const count = people.reduce((sum, category) => sum + category.count, 0)
  return (
    <JobRow
      job="people"
      state={count > 0 ? "done" : "notStarted"}
      summary={
        placeholders > 0
          ? t("withPlaces", { named: count - placeholders, places: placeholders })
          : t("summary", { count, ranked: ranks.given })
      }
    >
      {overview.preparation.seated > 0 ? (
        <JobLink href={`${base}/${RANKS_PATH}?from=overview`}>{t("rank")}</JobLink>
      ) : null}
      <JobLink href={`${base}/people/import`}>{t("add")}</JobLink>
    </JobRow>
  )
}

/** Sessions that would not reach their participants, with the way to correct them. */
function AttendeesRow({ base, unmatched }: RowProps & { unmatched: readonly MeetingPlan[] }): ReactElement {
  const t = useTranslations("meetings.signUps")
  const titles = listed(
    unmatched.map(({ title, scopeText }) => `${title} (${scopeText})`),
    useLocale(),
  )
  return (
    <JobRow job="schedule" state="attention" summary={t("unmatched", { titles })}>
      <JobLink href={`${base}/schedule?meeting=${unmatched[0]?.id}`}>{t("correct")}</JobLink>
    </JobRow>
  )
}

/** A conflict goes before gaps among the participants. */
async function ScheduleRow(props: RowProps): Promise<ReactElement> {
  const { event, blockers } = props.guide
  const hasConflict = blockers.some(({ mendedAt }) => mendedAt !== "seating")
  const unmatched = hasConflict ? [] : await listUnmatchedSessions(await requireActor(), event.id)
  return unmatched.length > 0 ? <AttendeesRow {...props} unmatched={unmatched} /> : <SessionsRow {...props} />
}

function SessionsRow({ guide: { event, meetings, checked, blockers }, overview, base }: RowProps): ReactElement {
  const t = useTranslations("overview.jobs.schedule")
  const words = findingWords(useLocale(), event.zone)
  const [conflict] = blockers.filter(({ mendedAt }) => mendedAt !== "seating")
  const [vacancy, ...others] = overview.findings.filter(
    ({ code }) => code === "speaker_not_there" || code === "speaker_lost",
  )
  if (!conflict && vacancy)
    return (
      <JobRow
        job="schedule"
        state="attention"
        summary={words.finding(vacancy)}
        detail={others.map(words.finding).join(" · ")}
      >
        {vacancy.code === "speaker_not_there" && overview.version?.since?.changes ? (
          <JobLink href={`${base}/publish`}>{t("decide")}</JobLink>
        ) : null}
        <JobLink href={`${base}/${vacancy.mendPath}`}>{t("open")}</JobLink>
      </JobRow>
    )
  if (!conflict) {
    const count = checked.meetings
    const roomless = count - checked.withRoom
    const state = count === 0 ? "notStarted" : roomless > 0 ? "attention" : "done"
    return (
      <JobRow job="schedule" state={state} summary={t("summary", { ...checked, count, roomless })}>
        {count === 0 ? <JobLink href={`${base}/schedule/import`}>{t("import")}</JobLink> : null}
        <JobLink href={`${base}/schedule`}>{t("open")}</JobLink>
      </JobRow>
    )
  }
  const [cure] = conflict.cures?.() ?? []
  const move = cure && moveIn(cure)
  const meeting = meetings.find(({ id }) => id === move?.meetingId)
  return (
    <JobRow
      job="schedule"
      state="blocked"
      summary={words.finding(conflict)}
      detail={cure && words.cure(conflict, cure.sentence)}
    >
      <JobLink href={`${base}/${conflict.mendPath}`}>{t("resolve")}</JobLink>
      {cure && move && meeting ? (
        <ActionButton
          key={conflict.key}
          tone="primary"
          label={t(cure.action)}
          action={moveMeetingsAction}
          input={{ eventId: event.id, moves: [{ ...move, revision: meeting.revision }] }}
          done={t("moved")}
        />
      ) : null}
    </JobRow>
  )
}

function SeatingRow({
  guide: { event, unseated, blockers, people, meetings },
  overview,
  base,
}: RowProps): ReactElement {
  const t = useTranslations("overview.jobs.seating")
  const ofPeople = useTranslations("overview.jobs.people")
  const words = findingWords(useLocale(), event.zone)
  const blocker = blockers.find(({ mendedAt }) => mendedAt === "seating")
  const problem =
    blocker ?? overview.findings.find(({ code }) => code === "without_seat" || code === "leaders_in_audience")
  const seatAll = <ActionButton label={t("seatAll")} action={seatEverybodyAction} input={{ eventId: event.id }} />
  if (unseated > 0 && !blocker && overview.preparation.seated === 0)
    return (
      <JobRow job="seating" state="notStarted" summary={t("offer")}>
        <JobLink href={`${base}/${RANKS_PATH}?from=overview`}>{ofPeople("rank")}</JobLink>
        {seatAll}
      </JobRow>
    )
  if (unseated > 0 && (!blocker || blocker.code === "not_attending"))
    return (
      <JobRow
        job="seating"
        state={blocker ? "blocked" : "attention"}
        summary={blocker ? words.finding(blocker) : t("unseated", { count: unseated })}
      >
        {seatAll}
      </JobRow>
    )
  if (problem)
    return (
      <JobRow job="seating" state={blocker ? "blocked" : "attention"} summary={words.finding(problem)}>
        <JobLink href={`${base}/${problem.mendPath}`}>{t("open")}</JobLink>
      </JobRow>
    )
  const count = overview.preparation.seated
  const missing = people.length === 0 ? "people" : meetings.some(({ hasRoom }) => hasRoom) ? "attendees" : "rooms"
  return (
    <JobRow
      job="seating"
      state={count > 0 ? "done" : "notStarted"}
      summary={t("summary", { count })}
      detail={count > 0 ? undefined : t("nothingToSeat", { missing })}
    >
      <JobLink href={count > 0 ? `${base}/print` : `${base}/seating`}>{t(count > 0 ? "print" : "open")}</JobLink>
    </JobRow>
  )
}

function TasksRow({ overview: { preparation, taskCounts }, base }: RowProps): ReactElement {
  const t = useTranslations("overview.jobs.tasks")
  const { tasks: count, unowned } = preparation
  const state = count === 0 ? "notStarted" : unowned + taskCounts.overdue > 0 ? "attention" : "done"
  return (
    <JobRow job="tasks" state={state} summary={count === 0 ? t("none") : t("summary", { ...taskCounts, unowned })}>
      <JobLink href={`${base}/tasks`}>{t("all")}</JobLink>
    </JobRow>
  )
}

async function NoticesRow({
  guide,
  overview: { version, receipts, replies, hasMeetings },
  base,
}: RowProps): Promise<ReactElement> {
  const [t, byHand] = await Promise.all([getTranslations("overview.jobs.notices"), getTranslations("byHand")])
  const { people } = await untoldFor(await requireActor(), clock.now(), guide.event.id)
  const untold = people > 0 ? byHand("left", { count: people, lapsed: 0 }) : undefined
  const untoldLink = untold ? <JobLink href="/today/untold">{byHand("title")}</JobLink> : null
  const total = replies?.reduce((sum, { count }) => sum + count, 0) ?? receipts.total
  const open = replies ? (replies.find(({ reply }) => reply === "NONE")?.count ?? 0) : receipts.open
  const coming = replies?.find(({ reply }) => reply === "COMING")?.count ?? 0
  if (version && !version.since?.changes)
    return (
      <JobRow
        job="notices"
        state={untold ? "attention" : "done"}
        detail={untold}
        summary={t("published", { answered: total - open, count: total, coming })}
      >
        {untoldLink}
        <JobLink href={`${base}/change`}>{t("change")}</JobLink>
        <JobLink href={`${base}/notices?tab=receipts`}>{t("replies")}</JobLink>
      </JobRow>
    )
  return (
    <JobRow
      job="notices"
      detail={untold}
      state={version || untold ? "attention" : "notStarted"}
      summary={t(version ? "changed" : "unpublished")}
    >
      {untoldLink}
      {hasMeetings && guide.blockers.length === 0 ? (
        <LinkButton tone="primary" href={`${base}/publish`}>
          {t("preview")}
        </LinkButton>
      ) : (
        <JobLink href={`${base}/publish`}>{t("preview")}</JobLink>
      )}
    </JobRow>
  )
}

/** The five jobs of an ordinary event. */
export function JobRows(props: Props): ReactElement {
  const row = { ...props, base: `/events/${props.guide.event.id}` }
  return (
    <ul className="m-0 list-none p-0">
      <PeopleRow {...row} />
      <ScheduleRow {...row} />
      <SeatingRow {...row} />
      <TasksRow {...row} />
      <NoticesRow {...row} />
    </ul>
  )
}
