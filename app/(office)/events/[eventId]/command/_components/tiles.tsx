"use client"
import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { PhaseBadge } from "@/components/core/meeting-state/phase-badge"
import { classNames } from "@/components/ui/class-names"
import { Link } from "@/components/ui/link"
import { useList } from "@/components/ui/use-list"
import { messageOfData } from "@/lib/kernel/sentence"
import type { BoardMeeting, CommandNews } from "@/lib/workflows/command-board/schema"

/** `when`: the clock time of an instant in minutes, with its day unless that is today. */
type Props = { news: CommandNews; eventId: string; when: (at: number) => string }

const Tile = ({
  title,
  href,
  alarm,
  empty,
  children,
}: {
  title: string
  href: string
  alarm?: boolean
  empty: string
  children: ReactNode[]
}) => (
  <section
    className={classNames("rounded-lg border bg-white px-[0.9em] py-[0.5em]", alarm ? "border-seal" : "border-line")}
  >
    <h2 className="m-0 font-semibold text-[1em]">
      <Link href={href} className={alarm ? "text-seal" : "text-ink-2"}>
        {alarm ? "● " : ""}
        {title}
      </Link>
    </h2>
    {children.length === 0 ? (
      <p className="m-0 text-ink-2">{empty}</p>
    ) : (
      <ul className="m-0 list-none p-0 [&>li]:border-line-2 [&>li]:border-t [&>li]:py-[0.25em]">{children}</ul>
    )}
  </section>
)

/** Now and next of every room. */
export function RoomsTile({ news, eventId, when }: Props) {
  const t = useTranslations("commandBoard")
  const cell = (meeting: BoardMeeting | undefined, look: "current" | "next") =>
    meeting && (
      <p className="m-0">
        <span className={look === "current" ? "font-semibold text-pine" : "text-ink-2"}>
          {t(look)} {when(meeting.from)}
        </span>{" "}
        <span className={look === "current" ? "font-bold font-serif text-[1.3em]" : ""}>{meeting.title}</span>{" "}
        {meeting.shown.phase === "notBegun" || meeting.shown.byClock ? null : <PhaseBadge shown={meeting.shown} />}{" "}
        {meeting.delayed ? (
          <b className="inline-block text-seal">● {t("delayed", { count: meeting.delayed })}</b>
        ) : null}
        {meeting.run ? (
          <Link
            href={`/live/${eventId}/${meeting.id}`}
            className={meeting.run.end > meeting.to ? "block text-seal" : "block text-blue"}
          >
            {t("run", {
              step: meeting.run.step,
              time: when(meeting.run.end),
              over: Math.max(0, meeting.run.end - meeting.to),
            })}
          </Link>
        ) : null}
      </p>
    )
  return (
    <Tile
      title={t("rooms")}
      href={`/events/${eventId}/schedule`}
      empty={t(news.published ? "noMeetings" : "unpublished")}
    >
      {news.rooms.map(({ id, name, current, next }) => (
        <li key={id} className="flex flex-wrap items-baseline gap-x-3">
          <b className="w-[6.5em]">{name || t("noRoom")}</b>
          <div className="min-w-0 flex-1 basis-64">
            {cell(current, "current")}
            {cell(next, "next")}
          </div>
        </li>
      ))}
    </Tile>
  )
}

/** Incidents and duty: what cannot wait. */
export function AlarmTiles({ news, eventId, when }: Props) {
  const t = useTranslations("commandBoard")
  const duty = useTranslations("duty")
  const incidents = useTranslations("incidents")
  // The office has switched duty and incidents off.
  if (news.duty.length === 0) return null
  return (
    <>
      <Tile
        title={duty("openIncidents")}
        href={`/events/${eventId}/incidents`}
        alarm={news.incidents.length > 0}
        empty={duty("none")}
      >
        {news.incidents.map(({ id, title, place, began, handler, reportBy }) => (
          <li key={id}>
            <b className="block text-[1.3em]">
              {title} · {place}
            </b>
            {t("since", { count: news.now - began })} · {handler || t("unhandled")} ·{" "}
            {reportBy === null ? (
              t("reported")
            ) : (
              <b className="text-seal">
                {incidents(news.now > reportBy ? "reportLate" : "reportBy", { time: when(reportBy) })}
              </b>
            )}
          </li>
        ))}
      </Tile>
      <Tile title={duty("title")} href={`/events/${eventId}/duty`} alarm={news.duty.some(({ late }) => late)} empty="">
        {news.duty.map(({ role, held, next, nextAt, late }) => (
          <li key={role} className="flex flex-wrap items-baseline gap-x-3">
            <span className="text-ink-2">{duty(`roles.${role}`)}</span>
            <b className="flex-1 whitespace-nowrap text-[1.2em]">{held || duty("nobodyNow")}</b>
            {nextAt === null ? null : (
              <span className={late ? "text-seal" : "text-ink-2"}>
                {duty(late ? "late" : "next")} {when(nextAt)} {next || duty("nobody")}
              </span>
            )}
          </li>
        ))}
      </Tile>
    </>
  )
}

const NAMED = 12

/** Who is missing, what is not ready, what is overdue. */
export function WorkTiles({ news: { doors, readiness, overdue }, eventId, when }: Props) {
  const t = useTranslations("commandBoard")
  const titles = useTranslations("findings.titles")
  const areas = useTranslations("tasks.areas")
  const list = useList()
  const base = `/events/${eventId}`
  return (
    <>
      <Tile
        title={t("doors")}
        href={`${base}/attendance`}
        alarm={doors.some(({ missing }) => missing.length > 0)}
        empty={t("noDoors")}
      >
        {doors.map(({ id, title, inside, due, missing }) => (
          <li key={id}>
            {title} <b className="inline-block">{t("inside", { inside, due })}</b>
            <span className="block">
              {t("missing", { count: missing.length, names: list(missing.slice(0, NAMED)) })}
              {missing.length > NAMED ? "…" : ""}
            </span>
          </li>
        ))}
      </Tile>
      {readiness ? (
        <Tile
          title={t("readiness", { title: readiness.title, time: when(readiness.from) })}
          href={`${base}/readiness?row=${readiness.id}`}
          alarm={readiness.areas.some(({ red }) => red)}
          empty={t("nothingFound")}
        >
          {readiness.areas.map(({ area, red, count, checks, owner }) => (
            <li key={area} className="flex justify-between gap-3">
              <span className={red ? "text-seal" : "text-amber"}>
                {red ? "●" : "▲"}{" "}
                {t("found", {
                  area: areas(area),
                  what: list(checks.slice(0, 2).map((code) => messageOfData(titles, code))),
                  count,
                })}
              </span>
              <b className="whitespace-nowrap">{owner}</b>
            </li>
          ))}
        </Tile>
      ) : null}
      <Tile
        title={t("overdue", { count: overdue.count })}
        href={`${base}/tasks`}
        alarm={overdue.count > 0}
        empty={t("nothingFound")}
      >
        {overdue.first.map(({ id, title, owner }) => (
          <li key={id} className="flex justify-between gap-3">
            {title}
            <b className="whitespace-nowrap">{owner}</b>
          </li>
        ))}
      </Tile>
    </>
  )
}
