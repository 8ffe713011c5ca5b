import { eventFor } from "@/lib/core/events/queries/access"
import { isSmallMeeting } from "@/lib/core/events/schema"
import type { Actor } from "@/lib/kernel/actor"
import { db, type Tx } from "@/lib/platform/db"
import { mayPlanJointly } from "../policy"
import { intervalOf } from "./requests"

/** `neighbourId` is null, and `unit` empty, for our own office. */
export type Liaison = { neighbourId: string | null; unit: string; name: string; phone: string }

/** The liaisons of a joint meeting, ours first; none for any other meeting. Callers check permissions. */
export async function liaisonsOf(meetingId: string, tx: Tx = db()): Promise<Liaison[]> {
  const joint = await tx.jointMeeting.findUnique({
    where: { meetingId },
    include: { units: { include: { neighbour: { select: { name: true } } }, orderBy: { neighbourId: "asc" } } },
  })
  if (!joint || joint.units.length === 0) return []
  return [
    { neighbourId: null, unit: "", name: joint.liaisonName, phone: joint.liaisonPhone },
    ...joint.units.map(({ neighbourId, neighbour, liaisonName, liaisonPhone }) => ({
      neighbourId,
      unit: neighbour.name,
      name: liaisonName,
      phone: liaisonPhone,
    })),
  ]
}

/** A meeting as neighbours are asked to it. Null when the actor may not see it. */
export async function jointHeadFor(actor: Actor, meetingId: string, tx: Tx = db()) {
  const meeting = await tx.meeting.findUnique({ where: { id: meetingId } })
  const access = meeting && (await eventFor(actor, meeting.eventId, tx))
  if (!meeting || !access) return null
  const { event, membership } = access
  return {
    meetingId,
    eventId: event.id,
    title: meeting.title,
    time: meeting.cancelledAt ? null : intervalOf(meeting.startsAt, meeting.endsAt),
    mayPlan: mayPlanJointly(actor, membership),
    contact: { name: event.settings.contactName, phone: event.settings.contactPhone },
    editPath: isSmallMeeting(event) ? `/meetings/${meetingId}/edit` : `/events/${event.id}/schedule`,
  }
}
export type JointHead = NonNullable<Awaited<ReturnType<typeof jointHeadFor>>>
