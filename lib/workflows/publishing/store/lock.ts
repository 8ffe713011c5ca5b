import { authorsOf, mayRunEvent } from "@/lib/core/events/policy"
import type { EventAccess } from "@/lib/core/events/queries/access"
import { isArchived } from "@/lib/core/events/queries/closed"
import { lockEvent } from "@/lib/core/events/store/lock"
import type { Actor } from "@/lib/kernel/actor"
import { actorId } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import type { VersionStatus } from "@/lib/session/itineraries/rules/flow"

export type LockRefusal =
  | { readonly code: "no_such_event" }
  | { readonly code: "not_allowed" }
  | { readonly code: "event_archived" }

/** Locks the event (see lockEvent). Only for actors who run it. */
export async function lockEventToRun(
  tx: Tx,
  actor: Actor,
  eventId: string,
): Promise<Outcome<EventAccess, LockRefusal>> {
  const locked = await lockEvent(tx, actor, eventId)
  if (!locked.ok) return locked
  if (!mayRunEvent(actor, locked.value.membership)) return refuse({ code: "not_allowed" })
  return (await isArchived(eventId, tx)) ? refuse({ code: "event_archived" }) : locked
}

type VersionRow = {
  id: string
  eventId: string
  number: number | null
  status: VersionStatus
  authorId: string
  coAuthorIds: string[]
  authorName: string
  draftRevision: number
  urgent: boolean
  checkedAt: Date | null
}
export type LockedVersion = EventAccess & { version: VersionRow }

export type VersionRefusal = LockRefusal | { readonly code: "no_such_version" }

/** Locks the event and reads the version. Refuses `no_such_version` when the actor may not see the event. */
export async function lockVersion(
  tx: Tx,
  actor: Actor,
  versionId: string,
): Promise<Outcome<LockedVersion, VersionRefusal>> {
  const found = await tx.planVersion.findUnique({ where: { id: versionId }, select: { eventId: true } })
  if (!found) return refuse({ code: "no_such_version" })
  const locked = await lockEvent(tx, actor, found.eventId)
  if (!locked.ok) return refuse({ code: "no_such_version" })
  if (await isArchived(found.eventId, tx)) return refuse({ code: "event_archived" })
  // Read again, because it may have changed while waiting for the lock.
  const version = await tx.planVersion.findUnique({
    where: { id: versionId },
    select: {
      id: true,
      eventId: true,
      number: true,
      status: true,
      authorId: true,
      coAuthorIds: true,
      authorName: true,
      draftRevision: true,
      urgent: true,
      checkedAt: true,
    },
  })
  return version ? accept({ ...locked.value, version }) : refuse({ code: "no_such_version" })
}

/** Whether the actor has entered a part of this version, so that somebody else has to check it. */
export const isAuthorOf = (actor: Actor, version: VersionRow): boolean => authorsOf(version).includes(actorId(actor))
