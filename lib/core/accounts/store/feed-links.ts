import { randomUUID } from "node:crypto"
import { writeAudit } from "@/lib/core/audit/store"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { clock } from "@/lib/platform/clock"
import { db, inTransaction, type Tx } from "@/lib/platform/db"
import { derivedKey } from "@/lib/platform/secret"
import { feedPath, linkToken, linkTokenHash, looksLikeLinkToken } from "../rules/link-token"
import {
  FEED_KINDS,
  type FeedKind,
  type FeedLinkDto,
  type FeedRefusal,
  type FeedSubject,
  MOST_FEED_LINKS,
  type RevokeFeed,
} from "../schema/feeds"
import { kindOfFeedLink, type LinkMode, type LinkTopic, linkMay } from "../schema/link-rights"
import { type OpenSubject, openSubject } from "./feed-subjects"
import { noteKnownLinks, noteLinkUse } from "./known-links"

type Row = { id: string; kind: string; subjectId: string; tokenHash: string; createdByName: string; createdAt: Date }

const tokenOf = (linkId: string): string => linkToken(linkId, derivedKey("feed-link"))
export const feedKindOf = (text: string): FeedKind | null => FEED_KINDS.find((kind) => kind === text) ?? null

export function newFeedLink(actor: Actor, { kind, subjectId }: Pick<Row, "kind" | "subjectId">, createdAt: Date) {
  const id = randomUUID()
  const tokenHash = linkTokenHash(tokenOf(id))
  return { id, kind, subjectId, tokenHash, createdById: actorId(actor), createdByName: actor.name, createdAt }
}

export function feedLinkDto(row: Row, kind: FeedKind): FeedLinkDto {
  const token = tokenOf(row.id)
  const path = linkTokenHash(token) === row.tokenHash ? feedPath(kind, token) : null
  return { id: row.id, path, createdByName: row.createdByName, createdAt: row.createdAt.toISOString() }
}

const record = (tx: Tx, actor: Actor, action: string, { kind, subjectId }: FeedSubject, open: OpenSubject) =>
  writeAudit(tx, actor, {
    eventId: open.eventId,
    action,
    subject: { kind: "feed", id: subjectId, title: open.title },
    after: { kind },
  })

/**
 * Creates a link to a calendar or door page that works without an account. Allowed for EVENT and PROGRAMME: those who edit the
 * event's meetings; ROOM and DOOR: those who edit venues, and the room's keeper; PERSON: those who may issue personal
 * links in every event of the person. The token is derived from the row's id and stored as a hash (docs/design/notices.md);
 * it never appears in the audit log.
 */
export function createFeedLink(actor: Actor, subject: FeedSubject): Promise<Outcome<FeedLinkDto, FeedRefusal>> {
  return inTransaction(async (tx): Promise<Outcome<FeedLinkDto, FeedRefusal>> => {
    const open = await openSubject(tx, actor, subject)
    if (!open.ok) return open
    const { kind, subjectId } = subject
    await tx.$executeRaw`SELECT pg_advisory_xact_lock(hashtext(${`feeds:${kind}:${subjectId}`}))`
    const standing = await tx.feedLink.count({ where: { kind, subjectId, revokedAt: null } })
    // A programme has one link, so ending it takes the programme offline.
    const most = kind === "PROGRAMME" ? 1 : MOST_FEED_LINKS
    if (standing >= most) return refuse({ code: "too_many_feed_links", most })
    const row = await tx.feedLink.create({
      data: { ...newFeedLink(actor, subject, clock.now()), offersRegistration: kind === "PROGRAMME" },
    })
    await noteKnownLinks(tx, actor, [row.id])
    await record(tx, actor, "feed.create", subject, open.value)
    return accept(feedLinkDto(row, kind))
  })
}

/**
 * Revokes a link immediately. For those who may create such links. Refuses links the actor may not see as not found.
 */
export function revokeFeedLink(actor: Actor, { linkId }: RevokeFeed): Promise<Outcome<null, FeedRefusal>> {
  return inTransaction(async (tx): Promise<Outcome<null, FeedRefusal>> => {
    const row = await tx.feedLink.findUnique({ where: { id: linkId } })
    const kind = row && feedKindOf(row.kind)
    if (!row || !kind || row.revokedAt) return refuse({ code: "no_such_feed_link" })
    const subject = { kind, subjectId: row.subjectId }
    const open = await openSubject(tx, actor, subject)
    // If its subject has been deleted, an administrator can still revoke it.
    const orphan = !open.ok && open.refusal.code === "no_such_feed_subject"
    if (orphan && !(actor.kind === "user" && actor.role === "ADMINISTRATOR"))
      return refuse({ code: "no_such_feed_link" })
    if (!open.ok && !orphan) return open
    await tx.feedLink.update({ where: { id: linkId }, data: { revokedAt: clock.now() } })
    await record(tx, actor, "feed.revoke", subject, open.ok ? open.value : { eventId: null, title: "" })
    return accept(null)
  })
}

/** The valid links of one subject, oldest first. Null when the actor may not create them or see the subject. */
export async function feedLinksOf(actor: Actor, subject: FeedSubject): Promise<FeedLinkDto[] | null> {
  const { kind, subjectId } = subject
  const open = await openSubject(db(), actor, subject)
  if (!open.ok) return null
  const rows = await db().feedLink.findMany({
    where: { kind, subjectId, revokedAt: null },
    orderBy: [{ createdAt: "asc" }, { id: "asc" }],
  })
  await noteKnownLinks(
    db(),
    actor,
    rows.map(({ id }) => id),
  )
  return rows.map((row) => feedLinkDto(row, kind))
}

/**
 * The subject of a token; null for unknown and revoked tokens alike. Looked up by hash, so that response times reveal
 * nothing about similar tokens. Null also if this kind of link may not read or write `topic`.
 */
export async function feedByToken(
  token: string,
  topic: LinkTopic = "calendar",
  mode: LinkMode = "read",
): Promise<(FeedSubject & { id: string }) | null> {
  if (!looksLikeLinkToken(token)) return null
  const row = await db().feedLink.findUnique({ where: { tokenHash: linkTokenHash(token) } })
  const kind = row && feedKindOf(row.kind)
  if (!row || !kind || row.revokedAt || !linkMay(kindOfFeedLink(kind), topic, mode)) return null
  await noteLinkUse(row.id)
  return { id: row.id, kind, subjectId: row.subjectId }
}
