import { useTranslations } from "next-intl"
import { classNames } from "@/components/ui/class-names"
import { Link } from "@/components/ui/link"
import { Panel } from "@/components/ui/panel"
import { MEETING_STAGES } from "@/lib/core/contracts/meeting-lines"
import type { MeetingPage } from "@/lib/workflows/meeting-page/queries/page"
import { StartMinutes } from "./start-minutes"

type Line = MeetingPage["lines"][number]

const SIGNS: Readonly<Record<Line["state"], readonly [sign: string, colour: string]>> = {
  done: ["✓", "text-pine"],
  open: ["○", "text-ink-2"],
  attention: ["▲", "text-amber"],
  blocked: ["●", "text-seal"],
  none: ["—", "text-ink-2"],
}

const isUnready = ({ state }: Line): boolean => state !== "done" && state !== "none"

function LineRow({ line, tasksHref }: { line: Line; tasksHref: string }) {
  const t = useTranslations("meetingPage")
  const { state, label, text, finding, openTasks, owner, action } = line
  const [sign, colour] = SIGNS[state]
  return (
    <li
      className={classNames(
        "flex flex-wrap items-baseline gap-x-3 border-line-2 border-t px-4 py-2.5",
        state === "blocked" && "bg-seal-soft",
      )}
    >
      <span role="img" aria-label={t(`states.${state}`)} className={classNames("w-4 text-center", colour)}>
        {sign}
      </span>
      <strong className="w-24 flex-1 sm:flex-none">{label}</strong>
      <div className="order-last min-w-0 basis-full pl-7 sm:order-none sm:flex-1 sm:basis-0 sm:pl-0">
        {text}{" "}
        {openTasks > 0 ? (
          <Link href={tasksHref} className="text-ink-2 text-sm underline">
            {t("openTasks", { count: openTasks })}
          </Link>
        ) : null}
        {finding ? (
          <Link href={finding.href} className={classNames("block py-1 text-sm underline", colour)}>
            {t("finding", { text: finding.text, others: finding.others })}
          </Link>
        ) : null}
      </div>
      <span className="text-ink-2 text-sm">{owner}</span>
      <span className="min-w-20 text-right">
        {action?.startsMinutesOf ? (
          <StartMinutes label={action.label} href={action.href} meetingId={action.startsMinutesOf} />
        ) : action ? (
          <Link href={action.href} className="text-blue" aria-label={`${label} ${action.label}`}>
            {action.label}
          </Link>
        ) : null}
      </span>
    </li>
  )
}

/** Everything that the meeting needs, one line each, in the order of time. */
export function LinesPanel({ page: { lines, event, phase } }: { page: MeetingPage }) {
  const t = useTranslations("meetingPage")
  if (lines.length === 0) return null
  return (
    <Panel>
      {MEETING_STAGES.map((stage) => {
        const own = lines.filter((line) => line.stage === stage)
        if (own.length === 0) return null
        return (
          <section key={stage} aria-label={t(`stages.${stage}`)}>
            <h2 className="m-0 bg-paper-2 px-4 py-1 font-normal text-ink-2 text-sm">
              {t(`stages.${stage}`)}
              {stage === "before" && phase !== "closed" ? (
                <span className="ml-3">{t("unready", { count: own.filter(isUnready).length })}</span>
              ) : null}
            </h2>
            <ul className="m-0 list-none p-0">
              {own.map((line) => (
                <LineRow key={line.label} line={line} tasksHref={`/events/${event.id}/tasks`} />
              ))}
            </ul>
          </section>
        )
      })}
    </Panel>
  )
}
