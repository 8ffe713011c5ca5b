import { useTranslations } from "next-intl"
import { TellingButton } from "@/components/core/notices/telling"
import { Badge, type Tone } from "@/components/ui/badge"
import { LinkButton } from "@/components/ui/button"
import { Link } from "@/components/ui/link"
import { Panel } from "@/components/ui/panel"
import type { Locale } from "@/lib/kernel/locale"
import { isOfYear, officialDate, shortDay, timeLabel } from "@/lib/kernel/zoned"
import type { ListedItem } from "@/lib/workflows/inbox/queries/waiting"
import { type Urgency, urgencyOf } from "@/lib/workflows/inbox/rules"
import { settleWaitingAction } from "./actions"

const SHOWN = 8
const TONES: Record<Urgency, Tone> = {
  atOnce: "seal",
  overdue: "seal",
  byTime: "seal",
  today: "amber",
  tomorrow: "amber",
  later: "neutral",
  none: "neutral",
}

type Props = { items: readonly ListedItem[]; showsAll: boolean; now: Date; zone: string; locale: Locale }

/** 等我办理: each thing with its deadline and the button that settles it. */
export function WaitingPanel({ items, showsAll, now, zone, locale }: Props) {
  const t = useTranslations("today.waiting")
  const shown = showsAll ? items : items.slice(0, SHOWN)
  if (items.length === 0) return null
  return (
    <Panel title={t("title")} aside={t("aside", { count: items.length })}>
      <ul className="m-0 list-none p-0">
        {shown.map(({ code, id, due, kind, sentence, detail, event, href, button, leadsTo, press }) => {
          const urgency = urgencyOf(due, now, zone)
          const at = due ?? now
          const when = {
            time: timeLabel(at, zone, locale),
            day: (isOfYear(at, now, zone) ? shortDay : officialDate)(at, zone, locale),
          }
          return (
            <li
              key={`${code} ${id}`}
              className="flex flex-wrap items-center gap-x-3 gap-y-1 border-line-2 border-b px-4 py-2.5 last:border-b-0 sm:flex-nowrap"
            >
              <span className="flex w-full shrink-0 items-center gap-2 sm:w-auto sm:min-w-36">
                <span style={{ minWidth: 72 }}>
                  <Badge tone={TONES[urgency]}>{t("due", { urgency, ...when })}</Badge>
                </span>
                <span className="text-[14px] text-ink-2">{kind}</span>
              </span>
              <span className="min-w-0 flex-1 break-words">
                <Link href={href} className="inline-block font-semibold text-ink no-underline hover:underline">
                  {sentence}
                </Link>
                <span className="block text-[14px] text-ink-2">
                  {[...new Set([event, detail])].filter(Boolean).join(" · ")}
                </span>
              </span>
              {press ? (
                <TellingButton
                  size="sm"
                  label={button}
                  about={sentence}
                  done={press.done}
                  action={settleWaitingAction}
                  input={{ code, id }}
                />
              ) : (
                <LinkButton size="sm" href={leadsTo ?? href} aria-label={`${button} · ${sentence}`}>
                  {button}
                </LinkButton>
              )}
            </li>
          )
        })}
      </ul>
      {shown.length < items.length ? (
        <Link href="/today?all" className="block border-line-2 border-t px-4 py-2 text-[14px] text-blue">
          {t("all", { count: items.length })}
        </Link>
      ) : null}
    </Panel>
  )
}
