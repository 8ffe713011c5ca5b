import type { Metadata } from "next"
import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { AwaitedNames } from "@/app/(office)/events/[eventId]/people/awaited-names"
import { AttachmentsPanel } from "@/components/day/materials/attachments-panel"
import { LinkButton } from "@/components/ui/button"
import { Callout } from "@/components/ui/panel"
import { mayRunEvent } from "@/lib/core/events/policy"
import { loadWhomToAsk } from "@/lib/core/events/queries/sharing"
import { isSmallMeeting } from "@/lib/core/events/schema"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { meetingPageFor } from "@/lib/workflows/meeting-page/queries/page"
import { meetingHead } from "@/lib/workflows/small-meetings/queries/list"
import { hasGoneOut } from "@/lib/workflows/small-meetings/queries/meeting"
import { loadOwnInvitation } from "@/lib/workflows/small-meetings/queries/own-invitation"
import { MeetingStateControl } from "../../events/[eventId]/meeting-state/control"
import { WhomToAsk } from "../../whom-to-ask"
import { Invited } from "./invited"
import { LinesPanel } from "./lines-panel"
import { MeetingFiles } from "./meeting-files"
import { MeetingFrame } from "./meeting-frame"
import { MeetingTasks } from "./meeting-tasks"
import { NoticePanel } from "./notice-panel"
import { PapersPanel } from "./papers-panel"
import { CarriedTasks, SeriesDates } from "./series-panels"
import { SidePanels } from "./side-panels"
import { SmallMeetingButtons } from "./small-meeting-buttons"

type Params = { params: Promise<{ meetingId: string }> }

export async function generateMetadata({ params }: Params): Promise<Metadata> {
  return { title: (await meetingHead(await requireActor(), (await params).meetingId))?.title }
}

export default async function MeetingPage({ params }: Params) {
  const { meetingId } = await params
  const [actor, locale] = await Promise.all([requireActor(), currentLocale()])
  const [head, page, own, states] = await Promise.all([
    meetingHead(actor, meetingId),
    meetingPageFor(actor, meetingId, locale, clock.now()),
    getTranslations("meetingPage"),
    getTranslations("meetingState.closedNote"),
  ])
  if (!head || !page) {
    const invitation = await loadOwnInvitation(actor, meetingId)
    if (invitation) return <Invited meetingId={meetingId} title={invitation.title} />
    return <WhomToAsk {...((await loadWhomToAsk(actor, { meetings: { some: { id: meetingId } } })) ?? notFound())} />
  }
  const { event, membership, isClosed } = page
  const small = isSmallMeeting(event)
  const isOut = await hasGoneOut(event.id)
  const untold = small ? await untoldFor(actor, clock.now(), event.id) : null
  const isNoticeDone = isOut && untold?.people === 0
  const notice = untold && <NoticePanel meetingId={meetingId} untold={untold} />
  const { cancelled } = head
  const lateChange =
    isOut && !cancelled && !isClosed && mayRunEvent(actor, membership) ? (
      <LinkButton href={`/events/${event.id}/change`}>{own("lateChange")}</LinkButton>
    ) : null
  const actions = (
    <>
      {(isOut && (page.hasDayCome || page.phase !== "notBegun")) || isClosed ? (
        <MeetingStateControl eventId={event.id} meetingId={meetingId} />
      ) : null}
      <SmallMeetingButtons meetingId={meetingId} lateChange={lateChange} />
    </>
  )
  return (
    <MeetingFrame meetingId={meetingId} tab="overview" parent={small ? undefined : event} actions={actions}>
      <MeetingFiles meetingId={meetingId}>
        <div className="grid grid-cols-1 items-start gap-4 xl:grid-cols-[minmax(0,1fr)_400px]">
          <div className="grid min-w-0 gap-4">
            {isClosed && mayRunEvent(actor, membership) ? (
              <Callout title={states("title")}>{states("text")}</Callout>
            ) : null}
            {isNoticeDone ? null : notice}
            <AwaitedNames eventId={event.id} />
            <AttachmentsPanel />
            <LinesPanel page={page} />
            {isNoticeDone ? notice : null}
            {small && !cancelled ? <CarriedTasks actor={actor} meetingId={meetingId} /> : null}
            {small && !cancelled ? <MeetingTasks actor={actor} eventId={event.id} /> : null}
          </div>
          <div className="grid min-w-0 gap-4">
            {small ? <SeriesDates actor={actor} meetingId={meetingId} /> : null}
            <PapersPanel actor={actor} page={page} />
            <SidePanels actor={actor} page={page} />
          </div>
        </div>
      </MeetingFiles>
    </MeetingFrame>
  )
}
