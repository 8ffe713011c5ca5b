import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { LiveView } from "@/components/run-sheet/live-view"
import type { MeetingInEvent } from "@/lib/attendance/schema/asks"
import { eventFor } from "@/lib/events/queries/access"
import { requireActor } from "@/lib/platform/auth"
import { mayCallSteps } from "@/lib/run-sheet/policy"
import { liveNews } from "@/lib/run-sheet/queries/live"
import { ownPlaceIn } from "@/lib/tasks/queries/staff"
export async function generateMetadata() {
  return { title: (await getTranslations("live"))("title") }
}

/** Without the office's frame: it is read from across the control room. */
export default async function LivePage({ params }: { params: Promise<MeetingInEvent> }) {
  const actor = await requireActor()
  const { eventId, meetingId } = await params
  const { membership } = (await eventFor(actor, eventId)) ?? notFound()
  const { sheet, marks = [], ...news } = (await liveNews(actor, { eventId, meetingId })) ?? notFound()
  return (
    <main>
      <LiveView
        wide
        address={`/live/${eventId}/${meetingId}/news`}
        first={{ ...news, marks, sheet: sheet ?? notFound() }}
        me={await ownPlaceIn(actor, eventId)}
        calls={mayCallSteps(actor, membership)}
        links={{ back: `/events/${eventId}/run-sheets`, incidents: `/events/${eventId}/incidents` }}
      />
    </main>
  )
}
