import { getTranslations } from "next-intl/server"
import type { ReactNode } from "react"
import { TasksPanel } from "@/app/(office)/events/[eventId]/_overview/tasks-panel"
import { Badge } from "@/components/ui/badge"
import { LinkButton } from "@/components/ui/button"
import { Link } from "@/components/ui/link"
import { Panel } from "@/components/ui/panel"
import type { UserActor } from "@/lib/kernel/actor"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { dayLabel, spanLabel } from "@/lib/kernel/zoned"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { repeatOfRule } from "@/lib/schedule/bookings/rules/repeat"
import { oftenWords } from "@/lib/schedule/bookings/rules/repeat-words"
import { tasksFor } from "@/lib/session/tasks/queries/tasks"
import { smallMeetingFor } from "@/lib/workflows/small-meetings/queries/meeting"
import { loadCarriedEventIds, seriesOfMeeting } from "@/lib/workflows/small-meetings/queries/series-page"

type Props = { actor: UserActor; meetingId: string }

/** The dates of a meeting's series, from the one before it on. */
export async function SeriesDates({ actor, meetingId }: Props): Promise<ReactNode> {
  const now = clock.now()
  const small = await smallMeetingFor(actor, meetingId)
  const series = small && (await seriesOfMeeting(actor, small, now))
  if (!small || !series) return null
  const [t, bookings, locale] = await Promise.all([
    getTranslations("series"),
    getTranslations("bookings"),
    currentLocale(),
  ])
  const { zone } = small.event
  const repeat = repeatOfRule(series.rule)
  const shown = series.dates.filter(
    ({ to }, at) => to > toMinutes(now) || series.dates.slice(0, at + 2).some(({ id }) => id === meetingId),
  )
  const change = small.mayRun && series.currentId && (
    <LinkButton size="sm" href={`/meetings/${series.currentId}/edit?scope=all`}>
      {t("change")}
    </LinkButton>
  )
  return (
    <Panel title={repeat ? t("repeats", { often: oftenWords(repeat, bookings) }) : t("dates")} actions={change}>
      <ol className="m-0 max-h-72 list-none overflow-y-auto p-0">
        {shown.map(({ id, from, to, place, isCancelled, isException }) => (
          <li
            key={id}
            className={`flex flex-wrap items-center gap-x-2 border-line-2 border-t px-4 py-1.5 first:border-t-0 ${id === meetingId ? "bg-paper-2" : ""}`}
          >
            <Link
              href={`/meetings/${id}`}
              aria-current={id === meetingId ? "page" : undefined}
              className="py-0.5 text-blue"
            >
              {dayLabel(fromMinutes(from), zone, locale)} {spanLabel(fromMinutes(from), fromMinutes(to), zone, locale)}
            </Link>
            {isCancelled ? (
              <Badge tone="neutral">{t("cancelled")}</Badge>
            ) : isException ? (
              <Badge tone="amber">{t("exception", { place: place || t("online") })}</Badge>
            ) : null}
          </li>
        ))}
      </ol>
    </Panel>
  )
}

/** The tasks that earlier dates of the series have left open. */
export async function CarriedTasks({ actor, meetingId }: Props): Promise<ReactNode> {
  const small = await smallMeetingFor(actor, meetingId)
  const series = small && (await seriesOfMeeting(actor, small, clock.now()))
  if (!series) return null
  const [t, locale] = await Promise.all([getTranslations("series"), currentLocale()])
  const found = await Promise.all(
    (await loadCarriedEventIds(series, meetingId, clock.now())).map((id) => tasksFor(actor, id)),
  )
  return found
    .flatMap((own) => own ?? [])
    .map(({ event, tasks }) => (
      <TasksPanel
        key={event.id}
        heading={t("openTasks", { day: dayLabel(new Date(event.startsOn), "UTC", locale) })}
        overview={{
          event,
          due: tasks.filter(({ kind, status }) => kind === "OTHER" && status !== "DONE"),
          mayPlanTasks: false,
        }}
      />
    ))
}
