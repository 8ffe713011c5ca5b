import { getLocale, getTranslations } from "next-intl/server"
import { Link } from "@/components/ui/link"
import { Panel } from "@/components/ui/panel"
import { Scroller } from "@/components/ui/scroller"
import type { NoticeHead } from "@/lib/core/notices/queries/notices"
import type { Locale } from "@/lib/kernel/locale"
import { momentLabel } from "@/lib/kernel/zoned"

/** All notices sent, with the numbers of people who have read and answered them. */
export async function SentList({
  eventId,
  zone,
  notices,
}: {
  eventId: string
  zone: string
  notices: readonly NoticeHead[]
}) {
  const t = await getTranslations("notices")
  const locale = (await getLocale()) as Locale
  const columns = ["title", "when", "author", "recipients", "unreached", "answered"] as const
  return (
    <Panel title={t("sent")}>
      <Scroller label={t("sent")}>
        <table className="phone-rows sheet-table">
          <thead>
            <tr>
              {columns.map((column) => (
                <th key={column} scope="col">
                  {t(`columns.${column}`)}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {notices.map((notice) => (
              <tr key={notice.id}>
                <td className="min-w-48 max-sm:w-full">
                  <Link href={`/events/${eventId}/notices?notice=${notice.id}`} className="text-blue">
                    {notice.title}
                  </Link>
                </td>
                <td className="whitespace-nowrap">{momentLabel(notice.createdAt, zone, locale)}</td>
                <td className="whitespace-nowrap">{notice.authorName}</td>
                <td data-column={t("columns.recipients")}>{notice.recipients}</td>
                <td data-column={t("columns.unreached")}>{notice.unreached}</td>
                <td className="whitespace-nowrap" data-column={notice.wantsAnswer ? t("columns.answered") : undefined}>
                  {notice.wantsAnswer ? notice.answered : t("noAnswer")}
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      </Scroller>
    </Panel>
  )
}
