import { notFound } from "next/navigation"
import { PhaseBadge } from "@/components/core/meeting-state/phase-badge"
import { OwnDevice } from "@/components/day/attendance/new-device"
import { LinkButton } from "@/components/ui/button"
import { Link } from "@/components/ui/link"
import { EmptyState, Panel } from "@/components/ui/panel"
import { phaseAt } from "@/lib/core/meeting-state/rules"
import { mayReadPresence } from "@/lib/core/presence/policy"
import { mayKeepDoor } from "@/lib/day/attendance/policy"
import { registerWords } from "@/lib/day/attendance/queries/book"
import { registersFor } from "@/lib/day/attendance/queries/page-data"
import { groupedBy } from "@/lib/kernel/grouped"
import { toMinutes } from "@/lib/kernel/interval"
import { dayLabel, dayOf, spanLabel } from "@/lib/kernel/zoned"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { ownDeviceAction } from "./actions"
import { AttendanceHead, attendanceTitle } from "./heads"

export const generateMetadata = attendanceTitle("meetings")

export default async function AttendancePage({ params }: { params: Promise<{ eventId: string }> }) {
  const actor = await requireActor()
  const { eventId } = await params
  const found = (await registersFor(actor, eventId)) ?? notFound()
  const { t, locale } = registerWords(await currentLocale())
  const { zone } = found.event
  const today = dayOf(clock.now(), zone)
  const isPast = (at: Date): number => Number(dayOf(at, zone) < today)
  const days = groupedBy(
    found.meetings.toSorted((a, b) => isPast(a.startsAt) - isPast(b.startsAt)),
    ({ startsAt }) => dayLabel(startsAt, zone, locale),
  )
  return (
    <>
      <AttendanceHead actor={actor} access={found} here="meetings" />
      {days.size === 0 ? <EmptyState title={t("unpublished")}>{t("unpublishedBody")}</EmptyState> : null}
      {[...days].map(([day, meetings]) => (
        <Panel key={day} title={day} className="mb-4">
          <ul className="m-0 list-none p-0">
            {meetings.map(({ id, title, room, state, startsAt, endsAt }) => (
              <li
                key={id}
                className="flex flex-wrap items-center gap-x-3 gap-y-1 border-line-2 border-b px-4 py-2 last:border-b-0"
              >
                <span className="text-ink-2">{spanLabel(startsAt, endsAt, zone, locale)}</span>
                <span className="min-w-48 flex-1">
                  <Link
                    href={`/events/${eventId}/attendance/${id}${mayReadPresence(actor) ? "" : "/calls"}`}
                    className="mr-2 inline-block py-0.5 font-medium text-blue"
                  >
                    {title}
                  </Link>
                  <span className="text-[14px] text-ink-2">{room}</span>
                </span>
                <PhaseBadge
                  shown={phaseAt(state, { from: toMinutes(startsAt), to: toMinutes(endsAt) }, clock.now().getTime())}
                />
                <LinkButton size="sm" href={`/board/${eventId}/${id}`} aria-label={`${t("tabs.board")} · ${title}`}>
                  {t("tabs.board")}
                </LinkButton>
                {mayKeepDoor(actor, found.membership) ? (
                  <OwnDevice add={ownDeviceAction} eventId={eventId} meetingId={id} title={title} />
                ) : null}
              </li>
            ))}
          </ul>
        </Panel>
      ))}
    </>
  )
}
