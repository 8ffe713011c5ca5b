import { printableLink } from "@/lib/core/accounts/store/link-rows"
import { inParts } from "@/lib/core/people/store/in-parts"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { db, type Tx } from "@/lib/platform/db"
import { limitsOf, type OpenedLink, placesOfLink, placesOnHome, standingPathOf } from "../queries/standing-links"
import { makePersonalLink, newLink, takeTurn } from "./standing-links"

/**
 * The standing address ("/s/…") of each of these participants, for a message to them. Whoever has never had a standing link is given
 * one, which no account knows. Left out, and so to be sent the event's own link, is whoever's standing link would not show this event:
 * it was revoked without a successor, its reach is limited, or the event is not announced or has revoked all links of the person.
 */
export async function standingAddresses(
  tx: Tx,
  participationIds: readonly string[],
  now: Date,
): Promise<Map<string, string>> {
  const paths = new Map<string, string>()
  if (participationIds.length === 0) return paths
  const isOpen = { OR: [{ links: { some: { revokedAt: null } } }, { links: { none: {} } }] }
  const read = () =>
    tx.participation.findMany({
      where: { id: { in: [...participationIds] }, person: { isPlaceholder: false }, AND: [placesOnHome(), isOpen] },
      select: {
        id: true,
        eventId: true,
        person: { select: { id: true, standingLinks: { orderBy: { createdAt: "asc" } } } },
      },
    })
  let places = await read()
  const without = (): string[] =>
    places.filter(({ person }) => person.standingLinks.length === 0).map(({ person }) => person.id)
  if (without().length > 0) {
    await takeTurn(tx)
    places = await read()
    const links = [...new Set(without())].map((personId) => newLink(THE_PROGRAM, { personId }, now))
    for (const part of inParts(links)) await tx.standingLink.createMany({ data: part })
    places = await read()
  }
  for (const { id, eventId, person } of places)
    for (const link of person.standingLinks.filter(({ revokedAt }) => !revokedAt)) {
      const path = standingPathOf(link)
      if (path && ((await limitsOf(link, tx)).reach?.includes(eventId) ?? true)) paths.set(id, path)
    }
  return paths
}

/** A person's place in an event, with the token of a personal link to it. */
export type LinkedPlace = { readonly link: string; readonly eventId: string; readonly participationId: string }

/** The personal links that belong to a standing link, in those of these events that it opens. Missing ones are made. */
export async function personalLinksOf(
  link: OpenedLink,
  eventIds: readonly string[],
  shown = placesOnHome(),
): Promise<LinkedPlace[]> {
  const places = await db().participation.findMany({
    where: { ...placesOfLink(link, shown), eventId: { in: [...eventIds] } },
    select: { id: true, eventId: true, links: { where: { revokedAt: null }, orderBy: { createdAt: "asc" } } },
    orderBy: [{ event: { startsOn: "asc" } }, { eventId: "asc" }],
  })
  const linked: LinkedPlace[] = []
  for (const place of places) {
    const path = printableLink({ ...place, person: link }, link.id)?.path ?? (await makePersonalLink(link, place))
    if (path) linked.push({ link: path.slice("/p/".length), eventId: place.eventId, participationId: place.id })
  }
  return linked
}
