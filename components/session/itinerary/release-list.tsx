import { getLocale, getTranslations } from "next-intl/server"
import { Badge } from "@/components/ui/badge"
import { Link } from "@/components/ui/link"
import { Panel } from "@/components/ui/panel"
import type { Locale } from "@/lib/kernel/locale"
import { momentLabel } from "@/lib/kernel/zoned"
import type { PublishPageData } from "@/lib/workflows/publishing/queries/page-data"

type Props = { eventId: string; zone: string; releases: PublishPageData["releases"] }

/** Which way is for what: everything together here, the seats of one meeting on their own. */
export async function ReleaseList({ eventId, zone, releases }: Props) {
  const t = await getTranslations("publishing.single")
  const status = await getTranslations("releases.status")
  const locale = (await getLocale()) as Locale
  return (
    <Panel title={t("title")} padded>
      <p className="m-0 text-ink-2">
        {t("lead")}{" "}
        <Link className="text-blue underline" href={`/events/${eventId}/seating`}>
          {t("open")}
        </Link>
      </p>
      {releases.length === 0 ? null : (
        <ul className="m-0 mt-2 list-none p-0">
          {releases.map(({ meetingId, title, status: standing, author, at }) => (
            <li key={meetingId} className="flex flex-wrap items-baseline gap-x-3 border-line-2 border-t py-2">
              <Link
                className="inline-flex min-h-7 items-center text-blue"
                href={`/events/${eventId}/seating/${meetingId}/releases`}
              >
                {title}
              </Link>
              <Badge tone="blue">{status(standing)}</Badge>
              <span className="ml-auto text-[14px] text-ink-2">
                {t("by", { author, time: momentLabel(at, zone, locale) })}
              </span>
            </li>
          ))}
        </ul>
      )}
    </Panel>
  )
}
