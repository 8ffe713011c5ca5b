import { useLocale, useTranslations } from "next-intl"
import { Link } from "@/components/ui/link"
import { EmptyState, Panel } from "@/components/ui/panel"
import { TitleText } from "@/components/ui/title-text"
import { fromMinutes } from "@/lib/kernel/interval"
import type { Locale } from "@/lib/kernel/locale"
import { dayAndTime, type Zone } from "@/lib/kernel/zoned"
import type { Overview } from "@/lib/workflows/readiness/queries/overview"

/** The next meetings with numbered seats, for those who show people in. */
export function DoorsPanel({ base, zone, doors }: { base: string; zone: Zone; doors: Overview["doors"] }) {
  const t = useTranslations("overview")
  const locale = useLocale() as Locale
  return (
    <Panel title={t("doors")}>
      {doors.length === 0 ? <EmptyState title={t("doorsNone")} /> : null}
      <ul className="m-0 list-none p-0">
        {doors.map(({ meetingId, title, from, room }) => (
          <li
            key={meetingId}
            className="flex flex-wrap items-baseline gap-x-4 gap-y-1 border-line-2 border-b px-4 py-3 last:border-b-0"
          >
            <span className="w-36 text-[14px] text-ink-2">{dayAndTime(fromMinutes(from), zone, locale)}</span>
            <span className="min-w-0 grow basis-48">
              <b className="font-semibold">
                <TitleText text={title} />
              </b>
              <span className="ml-2 text-[14px] text-ink-2">{room}</span>
            </span>
            <Link href={`${base}/seating/${meetingId}`} aria-label={t("findSeatOf", { title })} className="text-blue">
              {t("findSeat")}
            </Link>
          </li>
        ))}
      </ul>
    </Panel>
  )
}
