import type { Prisma } from "@/lib/generated/prisma/client"
import { isOfficer, type UserActor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { loadSchedules } from "@/lib/session/itineraries/queries/schedules"

/** `title` is the published one. */
export type OwnInvitation = { readonly eventId: string; readonly participationId: string; readonly title: string }

/** An account does not bring back a link that the organiser has revoked. */
const NOT_REVOKED: Prisma.ParticipationWhereInput = {
  OR: [{ links: { some: { standingLinkId: null, revokedAt: null } } }, { links: { none: { standingLinkId: null } } }],
}

/** The place of the account's person in a small meeting, if its latest published version invites them. Officers see no meetings. */
export async function loadOwnInvitation(actor: UserActor, meetingId: string): Promise<OwnInvitation | null> {
  if (isOfficer(actor.role)) return null
  const place = await db().participation.findFirst({
    where: {
      person: { users: { some: { id: actor.id } } },
      event: { kind: "meeting", archivedAt: null, meetings: { some: { id: meetingId } } },
      listedUntil: null,
      tasksOnly: false,
      ...NOT_REVOKED,
    },
  })
  if (!place) return null
  const { id: participationId, eventId } = place
  const schedule = (await loadSchedules(db(), [participationId])).get(participationId)
  const entry = schedule?.entries.find((line) => line.meetingId === meetingId)
  return entry && !entry.removed ? { eventId, participationId, title: entry.title } : null
}
