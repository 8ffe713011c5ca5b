import { getLocale, getTranslations } from "next-intl/server"
import { Link } from "@/components/ui/link"
import { List } from "@/components/ui/list/list"
import { Panel } from "@/components/ui/panel"
import type { NoticeHead, StaffRound } from "@/lib/core/notices/queries/notices"
import type { Locale } from "@/lib/kernel/locale"
import { momentLabel } from "@/lib/kernel/zoned"

/** All notices and messages to staff that were sent, with the numbers of people who have read and answered them. */
export async function SentList({
  eventId,
  zone,
  notices,
  toStaff,
}: {
  eventId: string
  zone: string
  notices: readonly NoticeHead[]
  toStaff: readonly StaffRound[]
}) {
  const t = await getTranslations("notices")
  const locale = (await getLocale()) as Locale
  const staffTitle = (await getTranslations("tasks"))("staffNews.title")
  const sent: (NoticeHead | StaffRound)[] = [...notices, ...toStaff].sort(
    (a, b) => b.createdAt.getTime() - a.createdAt.getTime(),
  )
  const columns = ["title", "when", "author", "recipients", "unreached", "answered"] as const
  return (
    <Panel title={t("sent")}>
      <List
        label={t("sent")}
        columns={columns.map((column) => t(`columns.${column}`))}
        rows={sent.map((notice) => ({
          key: notice.id,
          values: [undefined, notice.createdAt.getTime()],
          cells: [
            "title" in notice ? (
              <Link key="title" href={`/events/${eventId}/notices?notice=${notice.id}`} className="text-blue">
                {notice.title}
              </Link>
            ) : (
              staffTitle
            ),
            momentLabel(notice.createdAt, zone, locale),
            notice.authorName,
            notice.recipients,
            notice.unreached,
            "title" in notice && notice.wantsAnswer ? notice.answered : t("noAnswer"),
          ],
        }))}
      />
    </Panel>
  )
}
