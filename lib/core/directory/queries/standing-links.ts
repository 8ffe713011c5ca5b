import { z } from "zod"
import { mayIssueLinks } from "@/lib/core/accounts/policy"
import { linkToken, linkTokenHash, looksLikeLinkToken } from "@/lib/core/accounts/rules/link-token"
import { type LinkKind, type LinkMode, type LinkTopic, linkMay } from "@/lib/core/accounts/schema/link-rights"
import { noteLinkUse } from "@/lib/core/accounts/store/known-links"
import { eventsAllowing } from "@/lib/core/events/queries/access"
import { servingOffice } from "@/lib/core/events/queries/office"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { ON_LIST } from "@/lib/core/people/queries/listing"
import type { Prisma, StandingLink } from "@/lib/generated/prisma/client"
import { actorId, type LinkActor, THE_PROGRAM } from "@/lib/kernel/actor"
import { db, type Tx } from "@/lib/platform/db"
import { derivedKey } from "@/lib/platform/secret"
import type { LinkHolder } from "../schema/inputs"

export const standingToken = (linkId: string): string => linkToken(linkId, derivedKey("standing-link"))

/** Null when the link was made with an earlier secret: it still works, but cannot be shown again. */
export function standingPathOf({ id, tokenHash }: StandingLink): string | null {
  const token = standingToken(id)
  return linkTokenHash(token) === tokenHash ? `/s/${token}` : null
}

/** A filter for the valid links of a person or a unit. */
export const linksOf = (holder: LinkHolder): Prisma.StandingLinkWhereInput => ({
  revokedAt: null,
  ...("personId" in holder ? { personId: holder.personId } : { unit: { name: holder.unit } }),
})

const keptReach = z.object({ eventIds: z.array(z.string()), nouns: z.array(z.string()) })

/**
 * What a link opens. A limited link is known to a maker who may not read all that is its holder's. It opens the events and nouns
 * that it lists, and gains only the events in which that account issues links anyway.
 */
export async function limitsOf(link: StandingLink, tx: Tx = db()): Promise<Pick<OpenedLink, "reach" | "nouns">> {
  if (link.keptReach === null) return { reach: null, nouns: null }
  const { eventIds, nouns } = keptReach.parse(link.keptReach)
  const maker = await tx.user.findUnique({ where: { id: link.createdById } })
  const since = maker
    ? await eventsAllowing({ kind: "user", id: maker.id, name: maker.displayName, role: maker.role }, mayIssueLinks, tx)
    : []
  return { reach: [...new Set([...eventIds, ...since])], nouns }
}

/** The standing link to which a personal link belongs. Null when there is none, or its address cannot be derived any more. */
export async function standingLinkBehind(token: string): Promise<{ path: string; isOfPerson: boolean } | null> {
  const links = { some: { tokenHash: linkTokenHash(token), revokedAt: null } }
  const link = await db().standingLink.findFirst({ where: { links, revokedAt: null } })
  const path = link && standingPathOf(link)
  return path ? { path, isOfPerson: link.personId !== null } : null
}

export type OpenedLink = {
  id: string
  createdAt: Date
  createdById?: string
  /** Null: the link is that of the unit called `name`. */
  personId: string | null
  name: string
  /** The events to which it leads; null = all. */
  reach: string[] | null
  /** Of the nouns that guard what they show by a link, those that it opens; null = all. */
  nouns: string[] | null
}

export const opensNoun = (
  { nouns }: Pick<OpenedLink, "nouns">,
  noun: "car-accounts" | "veterans" | "suggestions",
): boolean => nouns?.includes(noun) ?? true

export const actorOfLink = ({ id, name }: OpenedLink): LinkActor => ({ kind: "standingLink", linkId: id, name })

export const kindOfStandingLink = ({ personId }: Pick<OpenedLink, "personId">): LinkKind =>
  personId ? "standing" : "unit"

/**
 * Null for unknown and revoked tokens alike, and if this kind of link may not read or write `topic`. Looked up by hash, so that
 * response times reveal nothing about similar tokens.
 */
export async function standingLinkByToken(
  token: string,
  topic: LinkTopic = "home",
  mode: LinkMode = "read",
): Promise<OpenedLink | null> {
  if (!looksLikeLinkToken(token)) return null
  const named = { select: { name: true } }
  const link = await db().standingLink.findUnique({
    where: { tokenHash: linkTokenHash(token) },
    include: { person: named, unit: named },
  })
  const holder = link?.person ?? link?.unit
  if (!link || !holder || link.revokedAt || !linkMay(kindOfStandingLink(link), topic, mode)) return null
  const { id, createdAt, createdById, personId } = link
  await noteLinkUse(id)
  return { id, createdAt, createdById, personId, name: holder.name, ...(await limitsOf(link)) }
}

/** A filter for the events of a link that are known outside the office: published, or announced by a notice to `place`. The office's duty and visits need neither. */
const announcedTo = (
  { reach, personId }: OpenedLink,
  place: Prisma.ParticipationWhereInput,
): Prisma.EventWhereInput => ({
  archivedAt: null,
  ...(reach ? { id: { in: reach } } : {}),
  OR: [
    { versions: { some: { number: { not: null } } }, participations: { some: place } },
    { participations: { some: { ...place, receipts: { some: {} } } } },
    ...(personId ? [{ kind: "office", participations: { some: { AND: [place, servingOffice()] } } }] : []),
    ...(personId ? [{ visit: { cancelledAt: null }, participations: { some: place } }] : []),
  ],
})

/** A filter for the people whose pages a link opens: the person, or the unit's liaisons. Not where the event has revoked their links since, or ever if the program has made the link. */
function opened(link: OpenedLink): Prisma.ParticipationWhereInput {
  const revokedSince = {
    revokedAt: link.createdById === actorId(THE_PROGRAM) ? { not: null } : { gt: link.createdAt },
    OR: [{ standingLinkId: null }, { standingLinkId: link.id }],
  }
  return {
    ...(link.personId ? { personId: link.personId } : { unitAgents: { some: { unit: link.name, role: "liaison" } } }),
    OR: [{ links: { some: { revokedAt: null } } }, { links: { none: revokedSince } }],
  }
}

/** A filter for the places that a person's home shows: those in announced events, and in the office unless they have left its duty. */
export const placesOnHome = (): Prisma.ParticipationWhereInput => ({
  event: { archivedAt: null },
  ...ON_LIST,
  OR: [
    { event: { versions: { some: { number: { not: null } } } } },
    { event: { visit: { cancelledAt: null } } },
    { receipts: { some: {} } },
    { eventId: OFFICE_ID, OR: [servingOffice(), { shifts: { none: {} } }] },
  ],
})

/** The same, for the holder of one link. */
export const placesOfLink = (link: OpenedLink, shown = placesOnHome()): Prisma.ParticipationWhereInput => ({
  AND: [shown, opened(link), link.reach ? { eventId: { in: link.reach } } : {}],
})

/** As many events as the page of a link lists. */
const LISTED = 200

/** The latest events of a link's holder, and the office's container only when it is asked for. `participationId`: whose page it opens there; null when the unit has no liaison in it. */
export async function eventsOfLink(link: OpenedLink, eventId?: string) {
  const concerned = link.personId ? opened(link) : { OR: [opened(link), { person: { unit: link.name } }] }
  const events = await db().event.findMany({
    where: { AND: [announcedTo(link, { ...concerned, ...ON_LIST }), { id: eventId ?? { not: OFFICE_ID } }] },
    select: {
      id: true,
      title: true,
      startsOn: true,
      endsOn: true,
      zone: true,
      seriesDate: { select: { id: true } },
      participations: { where: opened(link), select: { id: true }, take: 1 },
    },
    orderBy: [{ startsOn: "desc" }, { id: "desc" }],
    take: LISTED,
  })
  return events.map(({ participations, ...event }) => ({ ...event, participationId: participations[0]?.id ?? null }))
}
