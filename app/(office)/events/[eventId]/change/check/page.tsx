import { notFound, redirect } from "next/navigation"
import { eventFor } from "@/lib/core/events/queries/access"
import { requireActor } from "@/lib/platform/auth"

/** The check of a late change is a step of the review. */
export default async function CheckChangePage({ params }: { params: Promise<{ eventId: string }> }): Promise<never> {
  const { eventId } = await params
  if (!(await eventFor(await requireActor(), eventId))) notFound()
  redirect(`/events/${eventId}/publish`)
}
