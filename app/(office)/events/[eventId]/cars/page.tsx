import { notFound, redirect } from "next/navigation"
import { maySeeTrips } from "@/lib/cars/cars/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { calendarDay } from "@/lib/core/events/schema"
import { requireActor } from "@/lib/platform/auth"

type Props = { params: Promise<{ eventId: string }>; searchParams: Promise<{ day?: string | string[] }> }

/** Findings and late changes lead to pages of their event. Cars belong to the office, so this leads on to its board. */
export default async function EventCarsPage({ params, searchParams }: Props) {
  const actor = await requireActor()
  const access = await eventFor(actor, (await params).eventId)
  if (!access || !maySeeTrips(actor)) notFound()
  redirect(`/cars?day=${calendarDay.catch(access.event.startsOn).parse((await searchParams).day)}`)
}
