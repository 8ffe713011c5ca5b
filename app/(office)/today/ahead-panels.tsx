import { useTranslations } from "next-intl"
import { classNames } from "@/components/ui/class-names"
import { Link } from "@/components/ui/link"
import { Panel } from "@/components/ui/panel"
import { fromMinutes } from "@/lib/kernel/interval"
import type { Locale } from "@/lib/kernel/locale"
import { dayLabel, shortDay, timeLabel } from "@/lib/kernel/zoned"
import type { Today } from "@/lib/workflows/today/queries/today"
import { LineTitle } from "./day-panels"

export function EventsPanel({ events, locale }: { events: Today["events"]; locale: Locale }) {
  const t = useTranslations("today")
  return (
    <Panel title={t("events.title")}>
      <ul className="m-0 list-none p-0">
        {events.map(({ id, shortTitle, startsOn, people, done, tasks }) => (
          <li
            key={id}
            className="flex flex-wrap items-center gap-x-3 gap-y-1 border-line-2 border-b px-4 py-2.5 last:border-b-0"
          >
            <Link href={`/events/${id}`} className="font-semibold text-ink no-underline hover:underline">
              {shortTitle}
            </Link>
            <span className="text-[14px] text-ink-2">
              {shortDay(new Date(startsOn), "UTC", locale)} · {t("people", { count: people })}
            </span>
            {tasks > 0 ? (
              <span className="ml-auto flex items-center gap-3 text-[14px] text-ink-2">
                <span aria-hidden="true" className="h-2 w-28 overflow-hidden rounded-full bg-paper-3">
                  <span className="block h-2 bg-pine" style={{ width: `${(100 * done) / tasks}%` }} />
                </span>
                {t("events.tasks", { done, tasks })}
              </span>
            ) : null}
          </li>
        ))}
      </ul>
    </Panel>
  )
}

const LINES = 5

/** The days of the week on which something happens. */
export function WeekStrip({ found, locale, keepsDoors }: { found: Today; locale: Locale; keepsDoors: boolean }) {
  const t = useTranslations("today")
  const { week, today, zone } = found
  const days = week.filter(({ lines }) => lines.length > 0)
  if (days.length === 0) return null
  return (
    <section aria-label={t("week.title")} className="overflow-hidden rounded-lg border border-line bg-white md:flex">
      {days.map(({ day, from, lines }) => (
        <div
          key={day}
          className={classNames(
            "min-w-0 flex-1 border-line-2 border-b px-3 py-2 text-[14px] last:border-0 md:min-h-28 md:border-r md:border-b-0",
            day === today ? "bg-paper-2" : undefined,
          )}
        >
          <h2 className="m-0 font-semibold text-[14px]">{dayLabel(fromMinutes(from), zone, locale)}</h2>
          {lines.slice(0, LINES).map((line) => (
            <LineTitle key={line.id} line={line} day={day} keepsDoors={keepsDoors} className="block break-words py-0.5">
              {timeLabel(fromMinutes(line.from), zone, locale)} {line.title || t("taken")}
            </LineTitle>
          ))}
          {lines.length > LINES ? (
            <Link href={`/rooms/week-list?day=${day}`} className="block py-0.5 text-blue">
              {t("week.more", { count: lines.length - LINES })}
            </Link>
          ) : null}
        </div>
      ))}
    </section>
  )
}
