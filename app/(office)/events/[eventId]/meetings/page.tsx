import type { Metadata } from "next"
import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { PhaseBadge } from "@/components/core/meeting-state/phase-badge"
import { Link } from "@/components/ui/link"
import { List } from "@/components/ui/list/list"
import { PageHead } from "@/components/ui/page-head"
import { EmptyState, Panel } from "@/components/ui/panel"
import { dayAndTime } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { meetingListFor } from "@/lib/workflows/meeting-page/queries/list"

export async function generateMetadata(): Promise<Metadata> {
  return { title: (await getTranslations("meetingPage.list"))("title") }
}

export default async function MeetingListPage({ params }: { params: Promise<{ eventId: string }> }) {
  const { event, meetings } =
    (await meetingListFor(await requireActor(), (await params).eventId, clock.now())) ?? notFound()
  const [t, locale] = await Promise.all([getTranslations("meetingPage.list"), currentLocale()])
  const states = await getTranslations("meetingState")
  return (
    <>
      <PageHead title={t("title")} lead={t("lead")} />
      <Panel>
        {meetings.length === 0 ? (
          <EmptyState title={t("none")} />
        ) : (
          <List
            label={t("title")}
            columns={[t("meeting"), t("time"), t("room"), t("state")]}
            rows={meetings.map(({ id, title, startsAt, room, phase }) => ({
              key: id,
              values: [undefined, startsAt.getTime(), undefined, states(`phase.${phase.phase}`)],
              cells: [
                <Link key="page" href={`/meetings/${id}`} className="text-blue">
                  {title}
                </Link>,
                dayAndTime(startsAt, event.zone, locale),
                room,
                <PhaseBadge key="phase" shown={phase} />,
              ],
            }))}
          />
        )}
      </Panel>
    </>
  )
}
