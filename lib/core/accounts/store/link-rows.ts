import { randomUUID } from "node:crypto"
import type { Actor } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import { accept, refuse } from "@/lib/kernel/outcome"
import { clock } from "@/lib/platform/clock"
import { db, type Tx } from "@/lib/platform/db"
import { derivedKey } from "@/lib/platform/secret"
import { mayIssueLinks, seesEvent } from "../policy"
import { linkPath, linkToken, linkTokenHash } from "../rules/link-token"

export type LinkRefusal =
  | { readonly code: "no_such_event" }
  | { readonly code: "not_allowed" }
  | { readonly code: "no_such_person" }

export type IssuedLink = { readonly participationId: string; readonly path: string }

type Row = { id: string; tokenHash: string; standingLinkId: string | null }
export type LinkHolder = { id: string; person: { name: string }; links: readonly Row[] }

const key = (): Buffer => derivedKey("personal-link")

const HOLDER = {
  id: true,
  person: { select: { name: true } },
  links: {
    where: { revokedAt: null },
    orderBy: { createdAt: "asc" },
    select: { id: true, tokenHash: true, standingLinkId: true },
  },
} as const

const lockLinks = (tx: Tx, eventId: string) =>
  tx.$executeRaw`SELECT pg_advisory_xact_lock(hashtext(${`links:${eventId}`}))`

/** Locks and reads these people with their valid links, if the actor may issue links in this event. */
export async function lockLinkHolders(
  tx: Tx,
  actor: Actor,
  eventId: string,
  participationIds: readonly string[],
  only?: { listedUntil: null },
) {
  const event = await tx.event.findUnique({
    where: { id: eventId },
    select: { members: { where: { userId: actor.kind === "user" ? actor.id : "" }, select: { areas: true } } },
  })
  const membership = event?.members[0] ?? null
  if (!event || !seesEvent(actor, membership)) return refuse({ code: "no_such_event" })
  if (!mayIssueLinks(actor, membership)) return refuse({ code: "not_allowed" })
  await lockLinks(tx, eventId)
  const wanted = [...new Set(participationIds)]
  const people: LinkHolder[] = await tx.participation.findMany({
    where: { eventId, id: { in: wanted }, ...only },
    select: HOLDER,
  })
  return people.length === wanted.length ? accept(people) : refuse({ code: "no_such_person" })
}

/**
 * The latest valid link whose token can still be derived. Links made with another secret stay valid, but cannot be
 * printed. `standingLinkId`: the link that belongs to this standing link, in place of the event's own.
 */
export function printableLink(holder: LinkHolder, standingLinkId: string | null = null): IssuedLink | null {
  const secret = key()
  const row = holder.links.findLast(
    (link) => link.standingLinkId === standingLinkId && linkTokenHash(linkToken(link.id, secret)) === link.tokenHash,
  )
  return row ? { participationId: holder.id, path: linkPath(linkToken(row.id, secret)) } : null
}

/** Creates a link for each of these people. Acknowledged changes stay, and so does the language chosen at any event. */
export async function makeLinks(
  tx: Tx,
  holders: readonly { id: string }[],
  standingLinkId: string | null = null,
): Promise<IssuedLink[]> {
  const secret = key()
  const earlier = await tx.personalLink.findMany({
    where: { participationId: { in: holders.map(({ id }) => id) } },
    orderBy: { createdAt: "asc" },
    select: { participationId: true, seenVersion: true },
  })
  const chosen = await tx.$queryRaw<{ id: string; language: string }[]>`
    SELECT place.id, link.language FROM "Participation" place JOIN "Participation" other ON other."personId" = place."personId"
    JOIN "PersonalLink" link ON link."participationId" = other.id
    WHERE place.id = ANY(${holders.map(({ id }) => id)}::text[]) AND link.language IS NOT NULL
    ORDER BY other.id = place.id, link."createdAt"`
  const languages = new Map(chosen.map(({ id, language }) => [id, language]))
  const linksOf = groupedBy(earlier, ({ participationId }) => participationId)
  const made = holders.map((holder) => {
    const id = randomUUID()
    const links = linksOf.get(holder.id) ?? []
    const seenVersion = Math.max(0, ...links.map((link) => link.seenVersion))
    const language = languages.get(holder.id) ?? null
    return { id, participationId: holder.id, seenVersion, language, standingLinkId, token: linkToken(id, secret) }
  })
  // As JSON: the client takes a second to compile a statement for 3,000 rows.
  const rows = JSON.stringify(made.map(({ token, ...row }) => ({ ...row, tokenHash: linkTokenHash(token) })))
  await tx.$executeRaw`
    INSERT INTO "PersonalLink" (id, "participationId", "seenVersion", language, "standingLinkId", "tokenHash", "createdAt")
    SELECT id, "participationId", "seenVersion", language, "standingLinkId", "tokenHash", ${clock.now()}
    FROM json_populate_recordset(NULL::"PersonalLink", ${rows}::json)`
  return made.map(({ participationId, token }) => ({ participationId, path: linkPath(token) }))
}

/** The paths that slips carry in place of these links. They are revoked with them. */
export async function slipLinksFor(tx: Tx, links: readonly IssuedLink[]): Promise<IssuedLink[]> {
  const secret = key()
  const tokens = links.map(({ path }) => path.slice(linkPath("").length))
  const slipTokens = tokens.map((token) => linkToken(token, secret))
  await tx.$executeRaw`
    UPDATE "PersonalLink" SET "slipHash" = slip
    FROM unnest(${tokens.map(linkTokenHash)}::text[], ${slipTokens.map(linkTokenHash)}::text[]) AS pair(hash, slip)
    WHERE "tokenHash" = hash AND "slipHash" IS NULL`
  return links.map((link, at) => ({ ...link, path: linkPath(slipTokens[at] ?? "") }))
}

/**
 * The paths of people's pages for messages that leave now. None when all their links were revoked. Makes a link when
 * theirs come from another secret.
 */
export async function linkPathsNow(participationIds: string[]): Promise<Map<string, string>> {
  if (participationIds.length === 0) return new Map()
  const holders = await db().participation.findMany({ where: { id: { in: participationIds } }, select: HOLDER })
  const links: IssuedLink[] = []
  for (const holder of holders.filter((candidate) => candidate.links.length > 0))
    links.push(...[printableLink(holder) ?? (await makeLinks(db(), [holder]))].flat())
  return new Map(links.map(({ participationId, path }) => [participationId, path]))
}

/** Makes a link for those of these people who have no valid one, so that messages can lead to their pages. Callers check permissions. */
export async function makeMissingLinks(tx: Tx, eventId: string, participationIds: readonly string[]): Promise<void> {
  if (participationIds.length === 0) return
  await lockLinks(tx, eventId)
  const without = await tx.$queryRaw<{ id: string }[]>`
    SELECT unnest(${participationIds}::text[]) AS id
    EXCEPT SELECT "participationId" FROM "PersonalLink" WHERE "participationId" = ANY(${participationIds}) AND "revokedAt" IS NULL`
  if (without.length > 0) await makeLinks(tx, without)
}

/** The path of the page to which a standing link leads this person. Callers check that it may lead there. */
export async function pathForStandingLink(
  tx: Tx,
  standingLinkId: string,
  { id, eventId }: { id: string; eventId: string },
): Promise<string | null> {
  await lockLinks(tx, eventId)
  const holder = await tx.participation.findUnique({ where: { id }, select: HOLDER })
  const link = holder && (printableLink(holder, standingLinkId) ?? (await makeLinks(tx, [holder], standingLinkId))[0])
  return link?.path ?? null
}

/** Revokes these personal links, and with `renew` gives their people new ones. Callers check permissions. */
export async function endPersonalLinks(tx: Tx, ids: string[], renew: boolean, now: Date): Promise<void> {
  const where = { links: { some: { id: { in: ids } } } }
  for (const { eventId } of await tx.participation.groupBy({ by: ["eventId"], where, orderBy: { eventId: "asc" } }))
    await lockLinks(tx, eventId)
  const holders = await tx.participation.findMany({ where, select: { id: true } })
  await tx.personalLink.updateMany({ where: { id: { in: ids }, revokedAt: null }, data: { revokedAt: now } })
  if (renew) await makeLinks(tx, holders)
}
