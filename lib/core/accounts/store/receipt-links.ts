import type { LinksInput } from "@/lib/core/contracts/links"
import type { LinkActor } from "@/lib/kernel/actor"
import { db, type Tx } from "@/lib/platform/db"
import { linkedEvents } from "../queries/linked-events"
import { linkTokenHash, looksLikeLinkToken } from "../rules/link-token"
import { kindOfFeedLink, type LinkKind, type LinkMode, type LinkTopic, linkMay } from "../schema/link-rights"
import type { LiveLink } from "../schema/live-links"

/** The link of a unit that has given all its names. It is a feed link, so it opens the unit's places and never signs anybody in. */
const KIND = "UNIT_PLACES"
const KINDS = { in: [KIND, "UNIT_RECEIPT"] }

type Subject = { eventId: string; unit: string }
/** As with the unit's standing link, its holder acts for the unit and is nobody on the event's list. */
export type ReceiptLink = Subject & { actor: LinkActor; linkKind: LinkKind }

function parseSubject(subjectId: string): Subject {
  const [eventId = "", ...unit] = subjectId.split(" ")
  return { eventId, unit: unit.join(" ") }
}

/** Keeps the addresses of a placeholder's links as receipt links. The caller deletes the personal links. */
export async function keepAsReceiptLinks(tx: Tx, participationId: string, { eventId, unit }: Subject): Promise<void> {
  const links = await tx.personalLink.findMany({
    where: { participationId, revokedAt: null, standingLinkId: null },
    select: { id: true, tokenHash: true, createdAt: true },
  })
  const common = { kind: KIND, subjectId: `${eventId} ${unit}`, createdById: "", createdByName: "" }
  await tx.feedLink.createMany({ data: links.map((link) => ({ ...link, ...common })), skipDuplicates: true })
}

/** Null for an unknown or ended link, and while its event is archived. */
export async function loadReceiptLink(
  tx: Tx,
  which: { id: string } | { tokenHash: string },
): Promise<ReceiptLink | null> {
  const link = await tx.feedLink.findFirst({ where: { ...which, kind: KINDS, revokedAt: null } })
  const linkKind = link ? kindOfFeedLink(link.kind) : undefined
  if (!link || !linkKind) return null
  const { eventId, unit } = parseSubject(link.subjectId)
  if ((await tx.event.count({ where: { id: eventId, archivedAt: null } })) === 0) return null
  return { eventId, unit, linkKind, actor: { kind: "standingLink", linkId: link.id, name: unit } }
}

/** Null also if this kind of link may not read or write `topic`. */
export async function receiptByToken(
  token: string,
  topic: LinkTopic = "places",
  mode: LinkMode = "read",
): Promise<ReceiptLink | null> {
  const link = looksLikeLinkToken(token) ? await loadReceiptLink(db(), { tokenHash: linkTokenHash(token) }) : null
  return link && linkMay(link.linkKind, topic, mode) ? link : null
}

/** The receipt links that the actor may end. */
export async function listReceiptLinks(tx: Tx, { actor, ids }: LinksInput): Promise<LiveLink[]> {
  const rows = await tx.feedLink.findMany({ where: { id: ids && { in: ids }, kind: KINDS, revokedAt: null } })
  if (rows.length === 0) return []
  const links = rows.map(({ id, subjectId }) => ({ id, ...parseSubject(subjectId) }))
  const events = await tx.event.findMany({
    where: {
      id: { in: [...new Set(links.map(({ eventId }) => eventId))] },
      AND: [await linkedEvents(tx, actor), ids ? {} : { archivedAt: null }],
    },
    select: { id: true, title: true },
  })
  const eventsById = new Map(events.map((event) => [event.id, event]))
  return links.flatMap(({ id, eventId, unit }): LiveLink[] => {
    const event = eventsById.get(eventId)
    return event
      ? [{ id, kind: "personal", holder: unit, event, handOver: "none", href: `/events/${eventId}/people` }]
      : []
  })
}
