import type { Metadata } from "next"
import { getTranslations } from "next-intl/server"
import type { ReactNode } from "react"
import { ClosedNote } from "@/components/core/meeting-state/closed-note"
import { SeatingTabs } from "@/components/seating/seat-editor/seating-tabs"
import { RostrumNotice } from "@/components/seating/seat-release/rostrum-notice"
import { LinkButton } from "@/components/ui/button"
import { eventFor } from "@/lib/core/events/queries/access"
import { stateOfMeeting } from "@/lib/core/meeting-state/queries"
import { meetingTitle } from "@/lib/core/meetings/queries/title"
import { requireActor } from "@/lib/platform/auth"
import { rostrumAlarmFor } from "@/lib/seating/queries/release"
import { isSeatedOnFloorPlan } from "@/lib/seating/queries/tables"

type Props = { params: Promise<{ eventId: string; meetingId: string }>; children: ReactNode }

export async function generateMetadata({ params }: Props): Promise<Metadata> {
  const { eventId, meetingId } = await params
  const title = await meetingTitle(await requireActor(), eventId, meetingId)
  return title ? { title: { default: title, template: `%s · ${title}` } } : {}
}

export default async function MeetingSeatingLayout({ params, children }: Props) {
  const { eventId, meetingId } = await params
  const actor = await requireActor()
  const alarm = await rostrumAlarmFor(actor, eventId, meetingId)
  const isDinner = await isSeatedOnFloorPlan(actor, eventId, meetingId)
  const isSeen = (await meetingTitle(actor, eventId, meetingId)) !== null
  const isClosed = isSeen && (await stateOfMeeting(meetingId)).phase === "closed"
  const hasReleases = (await eventFor(actor, eventId))?.event.settings.secondCheck ?? true
  const t = await getTranslations("releases")
  return (
    <SeatingTabs eventId={eventId} meetingId={meetingId} isDinner={isDinner} hasReleases={hasReleases}>
      {isClosed ? <ClosedNote meetingId={meetingId} /> : null}
      {alarm && hasReleases && !isClosed ? (
        <div className="no-print mb-4">
          <RostrumNotice
            alarm={alarm}
            action={
              <LinkButton size="sm" href={`/events/${eventId}/seating/${meetingId}/releases`}>
                {t("alarm.open")}
              </LinkButton>
            }
          />
        </div>
      ) : null}
      {children}
    </SeatingTabs>
  )
}
