import type { Metadata } from "next"
import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import type { ReactNode } from "react"
import { PhaseBadge } from "@/components/core/meeting-state/phase-badge"
import { GroupRooms } from "@/components/schedule/group-rooms"
import { Link } from "@/components/ui/link"
import { List } from "@/components/ui/list/list"
import { PageHead } from "@/components/ui/page-head"
import { EmptyState, Panel } from "@/components/ui/panel"
import { foldSlots } from "@/lib/core/meetings/rules/group-slots"
import { dayAndTime } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { meetingListFor } from "@/lib/workflows/meeting-page/queries/list"

export async function generateMetadata(): Promise<Metadata> {
  return { title: (await getTranslations("meetingPage.list"))("title") }
}

export default async function MeetingListPage({ params }: { params: Promise<{ eventId: string }> }) {
  const { event, meetings, slots } =
    (await meetingListFor(await requireActor(), (await params).eventId, clock.now())) ?? notFound()
  const [t, locale] = await Promise.all([getTranslations("meetingPage.list"), currentLocale()])
  const states = await getTranslations("meetingState")
  const schedule = await getTranslations("schedule")
  const link = (id: string, label: string): ReactNode => (
    <Link key="page" href={`/meetings/${id}`} className="text-blue">
      {label}
    </Link>
  )
  const groupsOf = (slotId: string) => meetings.filter(({ id }) => slots.get(id)?.id === slotId)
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
            rows={foldSlots(meetings, slots).map(({ meeting: { id, title, startsAt, room, phase }, slot }) => ({
              key: id,
              values: [undefined, startsAt.getTime(), undefined, states(`phase.${phase.phase}`)],
              cells: [
                slot ? slot.title : link(id, title),
                dayAndTime(startsAt, event.zone, locale),
                slot ? (
                  <GroupRooms
                    key="rooms"
                    label={schedule("list.groups", { count: slot.members.length })}
                    rows={groupsOf(slot.id).map((row) => ({
                      id: row.id,
                      group: link(row.id, row.title),
                      room: (
                        <>
                          {row.room} <PhaseBadge shown={row.phase} />
                        </>
                      ),
                    }))}
                  />
                ) : (
                  room
                ),
                slot && groupsOf(slot.id).some((row) => row.phase.phase !== phase.phase) ? (
                  ""
                ) : (
                  <PhaseBadge key="phase" shown={phase} />
                ),
              ],
            }))}
          />
        )}
      </Panel>
    </>
  )
}
