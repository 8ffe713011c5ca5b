import { getLocale, getTranslations } from "next-intl/server"
import { Link } from "@/components/ui/link"
import { List } from "@/components/ui/list/list"
import { Panel } from "@/components/ui/panel"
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
      <List
        label={t("sent")}
        columns={columns.map((column) => t(`columns.${column}`))}
        rows={notices.map((notice) => ({
          key: notice.id,
          values: [undefined, notice.createdAt.getTime()],
          cells: [
            <Link key="title" href={`/events/${eventId}/notices?notice=${notice.id}`} className="text-blue">
              {notice.title}
            </Link>,
            momentLabel(notice.createdAt, zone, locale),
            notice.authorName,
            notice.recipients,
            notice.unreached,
            notice.wantsAnswer ? notice.answered : t("noAnswer"),
          ],
        }))}
      />
    </Panel>
  )
}
