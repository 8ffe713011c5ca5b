import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { changeMeetingStateAction, stillOpenAction } from "@/app/(office)/events/[eventId]/meeting-state/actions"
import { LiveView } from "@/components/day/run-sheet/live-view"
import { LanguageSwitch } from "@/components/shell/language-switch"
import { eventFor } from "@/lib/core/events/queries/access"
import type { MeetingInEvent } from "@/lib/day/attendance/schema/inputs"
import { mayCallSteps } from "@/lib/day/run-sheet/policy"
import { liveNews } from "@/lib/day/run-sheet/queries/live"
import { requireActor } from "@/lib/platform/auth"
import { ownPlaceIn } from "@/lib/session/tasks/queries/staff"
export async function generateMetadata() {
  return { title: (await getTranslations("live"))("title") }
}

/** Without the office's frame: it is read from across the control room. */
export default async function LivePage({ params }: { params: Promise<MeetingInEvent> }) {
  const actor = await requireActor()
  const { eventId, meetingId } = await params
  const { membership } = (await eventFor(actor, eventId)) ?? notFound()
  const { sheet, marks = [], ...news } = (await liveNews(actor, { eventId, meetingId })) ?? notFound()
  const actions = { change: changeMeetingStateAction, stillOpen: stillOpenAction }
  return (
    <main>
      <LiveView
        wide
        address={`/live/${eventId}/${meetingId}/news`}
        first={{ ...news, marks, sheet: sheet ?? notFound() }}
        me={await ownPlaceIn(actor, eventId)}
        caller={mayCallSteps(actor, membership) ? { eventId, meetingId, actions } : undefined}
        links={{ back: `/events/${eventId}/run-sheets`, incidents: `/events/${eventId}/incidents` }}
      />
      <div className="flex justify-center">
        <LanguageSwitch />
      </div>
    </main>
  )
}
