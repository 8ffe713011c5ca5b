import { useLocale, useTranslations } from "next-intl"
import { Link } from "@/components/ui/link"
import { shiftTime } from "@/lib/day/duty/rules/slots"
import { fromMinutes } from "@/lib/kernel/interval"
import { dayAndTime, dayLabel } from "@/lib/kernel/zoned"
import type { CalendarChanges, ChangedDeadline, EventChanges } from "@/lib/workflows/holidays/schema"

const ROW = "flex flex-wrap justify-between gap-x-4 border-line-2 border-b py-1 last:border-b-0"

function ChangesOfEvent({ event: { id, title, zone }, deadlines, shifts }: EventChanges) {
  const t = useTranslations("holidays")
  const duty = useTranslations("duty")
  const locale = useLocale()
  const change = ({ of, from, to, doubtful }: ChangedDeadline): string => {
    const label = (minutes: number | null): string =>
      minutes === null ? t("noDeadline") : (of === "letter" ? dayLabel : dayAndTime)(fromMinutes(minutes), zone, locale)
    return to === null ? t(doubtful ? "doubtful" : "stays", { due: label(from) }) : `${label(from)} → ${label(to)}`
  }
  return (
    <section className="mt-3">
      <h4 className="m-0 font-semibold">{title}</h4>
      {deadlines.length > 0 ? (
        <>
          <Link href={`/events/${id}/tasks`}>{t("deadlines", { count: deadlines.length })}</Link>
          <ul className="m-0 mb-2 list-none p-0 text-sm">
            {deadlines.map((deadline) => (
              <li key={deadline.id} className={ROW}>
                <span>{deadline.of === "letter" ? t("letter", { title: deadline.title }) : deadline.title}</span>
                <span className={deadline.to === null ? "text-amber" : "text-ink-2"}>{change(deadline)}</span>
              </li>
            ))}
          </ul>
        </>
      ) : null}
      {shifts.length > 0 ? (
        <>
          <Link href={`/events/${id}/duty`}>{t("shifts", { count: shifts.length })}</Link>
          <ul className="m-0 list-none p-0 text-sm">
            {shifts.map((shift) => (
              <li key={shift.id} className={ROW}>
                <span>
                  {shiftTime(shift, zone, locale)} · {duty(`roles.${shift.role}`)}
                </span>
                <span className="text-ink-2">
                  {t(`dayKinds.${shift.was}`)} → {t(`dayKinds.${shift.is}`)}
                </span>
              </li>
            ))}
          </ul>
        </>
      ) : null}
    </section>
  )
}

/** The deadlines and shifts that another calendar changes, event by event. */
export function ChangeList({ events, hidden }: CalendarChanges) {
  const t = useTranslations("holidays")
  return (
    <div>
      <h3 className="m-0 font-semibold text-base">{t("changes")}</h3>
      <p className="m-0 text-ink-2 text-sm">{t(events.length + hidden === 0 ? "noChanges" : "changesLead")}</p>
      {events.map((changes) => (
        <ChangesOfEvent key={changes.event.id} {...changes} />
      ))}
      {hidden > 0 ? <p className="m-0 mt-3">{t("hidden", { count: hidden })}</p> : null}
    </div>
  )
}
