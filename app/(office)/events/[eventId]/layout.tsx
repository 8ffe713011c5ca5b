import type { Metadata } from "next"
import { notFound, redirect } from "next/navigation"
import { getTranslations } from "next-intl/server"
import type { ReactNode } from "react"
import { AssemblyProvider } from "@/components/core/events/assembly"
import { UsualDaysProvider } from "@/components/ui/usual-days"
import { eventFor } from "@/lib/core/events/queries/access"
import { containedMeeting } from "@/lib/core/events/queries/container"
import { loadWhomToAsk } from "@/lib/core/events/queries/sharing"
import { assemblyOf } from "@/lib/core/events/rules/assembly"
import { isVisit, OFFICE_ID } from "@/lib/core/events/schema"
import { pick } from "@/lib/kernel/pick"
import { requireActor } from "@/lib/platform/auth"
import { EventFrame } from "../../event-frame"
import { PlainFrame } from "../../plain-frame"

type Props = { children: ReactNode; params: Promise<{ eventId: string }> }

/** A tab names the page and the event: people work with several at once. */
export async function generateMetadata({ params }: Props): Promise<Metadata> {
  const access = await eventFor(await requireActor(), (await params).eventId)
  const name = access?.event.shortTitle
  return name ? { title: { default: name, template: `%s · ${name}` } } : {}
}

export default async function EventLayout({ children, params }: Props) {
  const actor = await requireActor()
  const { eventId } = await params
  if (eventId === OFFICE_ID) redirect("/duty")
  const access = await eventFor(actor, eventId)
  // The overview of a colleague's event says whom to ask. Each other page answers "not found" itself.
  if (!access) return (await loadWhomToAsk(actor, { id: eventId })) ? <PlainFrame>{children}</PlainFrame> : notFound()
  const page = <AssemblyProvider assembly={assemblyOf(access.event)}>{children}</AssemblyProvider>
  if (isVisit(access.event))
    return <PlainFrame wayBack={{ href: `/visits/${eventId}`, title: access.event.title }}>{page}</PlainFrame>
  const meeting = await containedMeeting(access.event.id)
  if (meeting !== undefined) {
    const wayBack = meeting
      ? { href: `/meetings/${meeting.id}`, title: meeting.title }
      : { href: "/today", title: (await getTranslations("shell"))("nav.today") }
    return <PlainFrame wayBack={wayBack}>{page}</PlainFrame>
  }
  return (
    <EventFrame actor={actor} access={access}>
      <UsualDaysProvider days={pick(access.event, ["startsOn", "endsOn"])}>{page}</UsualDaysProvider>
    </EventFrame>
  )
}
