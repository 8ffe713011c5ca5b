import { mayEditArea } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { canEditVenues } from "@/lib/core/venues/queries/access"
import { roomTitle } from "@/lib/core/venues/rules/room-title"
import { type Actor, isLinkHolder } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { mayIssueLinks } from "../policy"
import type { FeedRefusal, FeedSubject } from "../schema/feeds"

export type OpenSubject = { eventId: string | null; title: string }
type Opened = Outcome<OpenSubject, FeedRefusal>

const missing: Opened = refuse({ code: "no_such_feed_subject" })

async function openEvent(tx: Tx, actor: Actor, eventId: string): Promise<Opened> {
  const access = await eventFor(actor, eventId, tx)
  if (!access) return missing
  if (!mayEditArea(actor, access.membership, "meetings")) return refuse({ code: "not_allowed" })
  return accept({ eventId, title: access.event.title })
}

/** Links of a room: for those who edit venues, and its keeper. */
async function openRoom(tx: Tx, actor: Actor, roomId: string): Promise<Opened> {
  if (isLinkHolder(actor)) return missing
  const room = await tx.room.findUnique({ where: { id: roomId }, include: { venue: { select: { name: true } } } })
  if (!room) return missing
  const keeper = actor.kind === "user" && room.keeperId === actor.id
  if (!keeper && !(await canEditVenues(actor, tx))) return refuse({ code: "not_allowed" })
  return accept({ eventId: null, title: roomTitle({ venueName: room.venue.name, name: room.name }) })
}

/**
 * Links of a person: for those who may issue personal links in every event of the person, because the calendar shows
 * all of them.
 */
async function openPerson(tx: Tx, actor: Actor, personId: string): Promise<Opened> {
  const person = await tx.person.findUnique({
    where: { id: personId },
    select: {
      name: true,
      participations: {
        select: {
          event: {
            select: { members: { where: { userId: actor.kind === "user" ? actor.id : "" }, select: { areas: true } } },
          },
        },
      },
    },
  })
  const memberships = person?.participations.map(({ event }) => event.members[0] ?? null) ?? []
  const administers = actor.kind === "system" || (actor.kind === "user" && actor.role === "ADMINISTRATOR")
  if (!person || (!administers && !memberships.some((membership) => membership !== null))) return missing
  if (!memberships.every((membership) => mayIssueLinks(actor, membership))) return refuse({ code: "not_allowed" })
  return accept({ eventId: null, title: person.name })
}

/** The subject of a feed link, if the actor may create such links. Refusals: no_such_feed_subject, not_allowed. */
export function openSubject(tx: Tx, actor: Actor, { kind, subjectId }: FeedSubject): Promise<Opened> {
  if (kind === "EVENT" || kind === "PROGRAMME") return openEvent(tx, actor, subjectId)
  return kind === "PERSON" ? openPerson(tx, actor, subjectId) : openRoom(tx, actor, subjectId)
}
