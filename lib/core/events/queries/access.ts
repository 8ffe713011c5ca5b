import { type Actor, THE_PROGRAM } from "@/lib/kernel/actor"
import { db, PREPARED, type Tx } from "@/lib/platform/db"
import { readOncePerPage } from "@/lib/platform/read-once"
import { mayReadOfficeDuty, maySeeEvent } from "../policy"
import { type EventHead, eventSettings, type Membership, OFFICE_ID } from "../schema"

export type EventAccess = { event: EventHead; membership: Membership }

type EventRow = Omit<EventHead, "settings"> & { readonly settings: unknown; readonly membership: Membership }

const readEvent = readOncePerPage(
  (tx, id: string, userId: string) => tx.$queryRaw<EventRow[]>`
    ${PREPARED} SELECT e.id, title, "shortTitle", "startsOn", "endsOn", zone, "draftRevision", settings, kind,
      CASE WHEN member.id IS NOT NULL THEN json_build_object('areas', coalesce(areas, '{}')) END AS membership
    FROM "Event" e LEFT JOIN "EventMember" member ON member."eventId" = e.id AND member."userId" = ${userId} WHERE e.id = ${id}`,
)

/** The event and the actor's membership in it. Null when the event does not exist or the actor may not see it. */
export async function eventFor(actor: Actor, eventId: string, tx: Tx = db()): Promise<EventAccess | null> {
  const userId = actor.kind === "user" ? actor.id : ""
  const [row] = await readEvent(tx, eventId, userId)
  if (!row || !maySeeEvent(actor, row.membership)) return null
  const { membership, ...event } = row
  return { event: { ...event, settings: eventSettings.parse(event.settings) }, membership }
}

/**
 * Like `eventFor`, for duty and incidents alone. In the office's container, which has no members, everybody who works in the office
 * counts as a member without areas. Nothing else of it opens to them, so they read no more of its people than the names.
 */
export async function eventOrOfficeFor(actor: Actor, eventId: string, tx: Tx = db()): Promise<EventAccess | null> {
  if (eventId !== OFFICE_ID) return eventFor(actor, eventId, tx)
  const office = mayReadOfficeDuty(actor) ? await eventFor(THE_PROGRAM, eventId, tx) : null
  return office && { event: office.event, membership: { areas: [] } }
}

/** The ids of the events of which the actor is a member and in which `may` allows them something. */
export async function eventsAllowing(
  actor: Actor,
  may: (actor: Actor, membership: Membership) => boolean,
  tx: Tx = db(),
): Promise<string[]> {
  if (actor.kind !== "user") return []
  const memberships = await tx.eventMember.findMany({
    where: { userId: actor.id },
    select: { eventId: true, areas: true },
  })
  return memberships.filter((membership) => may(actor, membership)).map(({ eventId }) => eventId)
}
