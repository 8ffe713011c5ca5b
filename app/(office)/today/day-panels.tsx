import { useLocale, useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { PhaseBadge } from "@/components/core/meeting-state/phase-badge"
import { Link } from "@/components/ui/link"
import { Panel } from "@/components/ui/panel"
import { useList } from "@/components/ui/use-list"
import { clockSpanLabel } from "@/lib/kernel/clock-label"
import { clockText } from "@/lib/kernel/day-minutes"
import { fromMinutes } from "@/lib/kernel/interval"
import { timeLabel } from "@/lib/kernel/zoned"
import type { Today } from "@/lib/workflows/today/queries/today"
import { type CalendarLine, inLanes } from "@/lib/workflows/today/rules"

/** Where a line of the calendar leads. Door staff go to the check-in. */
function placeOf({ id, eventId, parallel, href }: CalendarLine, day: string, keepsDoors: boolean): string {
  if (href) return href
  if (eventId === null) return `/rooms/bookings/${id}`
  if (keepsDoors) return `/events/${eventId}/attendance`
  return parallel > 1 ? `/events/${eventId}/schedule?day=${day}` : `/meetings/${id}`
}

type TitleProps = { line: CalendarLine; day: string; keepsDoors: boolean; className: string; children: ReactNode }

/** A line's title: a link, unless it is a colleague's meeting that the reader cannot open. */
export const LineTitle = ({ line, day, keepsDoors, className, children }: TitleProps) =>
  line.runBy ? (
    <span className={className}>{children}</span>
  ) : (
    <Link href={placeOf(line, day, keepsDoors)} className={`${className} text-ink no-underline hover:underline`}>
      {children}
    </Link>
  )

export function MeetingsPanel({ found: { meetings, zone, today }, keepsDoors }: { found: Today; keepsDoors: boolean }) {
  const locale = useLocale()
  const t = useTranslations("today")
  const events = useTranslations("events.sharing")
  const list = useList()
  if (meetings.length === 0) return null
  return (
    <Panel title={t("meetings.title")} aside={t("count", { count: meetings.length })}>
      <ul className="m-0 list-none p-0">
        {meetings.map((line) => {
          const facts = [
            line.room,
            line.parallel > 1 ? t("meetings.parallel", { count: line.parallel }) : "",
            line.people > 0 ? t("people", { count: line.people }) : "",
            line.runBy?.length ? events("runBy", { names: list([...line.runBy]) }) : "",
          ]
          return (
            <li key={line.id} className="flex items-baseline gap-3 border-line-2 border-b px-4 py-2.5 last:border-b-0">
              <span className="shrink-0 text-ink-2">{timeLabel(fromMinutes(line.from), zone, locale)}</span>
              <span className="min-w-0 flex-1 break-words">
                <LineTitle line={line} day={today} keepsDoors={keepsDoors} className="mr-3 inline-block font-semibold">
                  {line.title || t("taken")}
                </LineTitle>
                <span className="inline-block text-[14px] text-ink-2">{facts.filter(Boolean).join(" · ")}</span>
              </span>
              {line.shown ? <PhaseBadge shown={line.shown} /> : null}
            </li>
          )
        })}
      </ul>
    </Panel>
  )
}

/** The bars show office hours, and more where something lies outside them. Minutes after midnight. */
const USUAL = { from: 8 * 60, to: 18 * 60 }

export function LeadersPanel({ found: { leaders, span, zone } }: { found: Today }) {
  const locale = useLocale()
  const t = useTranslations("today")
  const all = leaders.flatMap(({ blocks }) => blocks)
  if (all.length === 0) return null
  const first = Math.max(span.from, Math.min(span.from + USUAL.from, ...all.map(({ from }) => from)))
  const last = Math.min(span.to, Math.max(span.from + USUAL.to, ...all.map(({ to }) => to)))
  const percent = (minute: number) => (100 * (Math.min(last, Math.max(first, minute)) - first)) / (last - first)
  const time = (minute: number) => timeLabel(fromMinutes(minute), zone, locale)
  return (
    <Panel
      title={t("leaders.title")}
      aside={clockSpanLabel(clockText(first - span.from), clockText(last - span.from), locale)}
    >
      <ul className="m-0 grid list-none gap-1.5 p-4">
        {leaders.map(({ personId, name, blocks }) => (
          <li key={personId} className="flex min-w-0 items-start gap-2 text-[14px]">
            <span className="w-16 shrink-0 truncate">{name}</span>
            <span className="min-h-6 min-w-0 flex-1 rounded-sm bg-paper-2">
              {inLanes(blocks).map((lane) => (
                <span key={lane[0]?.id} className="relative block h-6">
                  {lane.map(({ id, title, from, to }) => (
                    <span
                      key={id}
                      title={`${time(from)}–${time(to)} ${title || t("taken")}`}
                      className={`absolute top-0 h-6 truncate rounded-sm border px-1 text-center text-[13px] ${title ? "border-blue bg-blue-soft text-blue" : "border-line bg-paper-3 text-ink-2"}`}
                      style={{ left: `${percent(from)}%`, width: `${percent(to) - percent(from)}%` }}
                    >
                      <span className="sr-only">{`${time(from)}–${time(to)} `}</span>
                      {title || t("taken")}
                    </span>
                  ))}
                </span>
              ))}
            </span>
          </li>
        ))}
      </ul>
    </Panel>
  )
}
