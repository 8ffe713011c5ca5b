import { writeAudit } from "@/lib/core/audit/store"
import type { LinksInput } from "@/lib/core/contracts/links"
import type { Prisma, User } from "@/lib/generated/prisma/client"
import { actorId, type UserActor } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { clock } from "@/lib/platform/clock"
import { db, inTransaction, type Tx } from "@/lib/platform/db"
import { mayIssueLinks } from "../policy"
import { linkTokenHash, looksLikeLinkToken } from "../rules/link-token"
import { kindOfFeedLink, linkMay } from "../schema/link-rights"
import type { LiveLink } from "../schema/live-links"
import { oneAtATime } from "./account-rows"
import { feedLinkDto, newFeedLink } from "./feed-links"
import { noteKnownLinks, noteLinkUse } from "./known-links"

/** The calendar of an account, whose id is the subject. It is none of `FEED_KINDS`, so nobody else can make or be shown its address. */
export const ACCOUNT_FEED = "ACCOUNT"

type Account = Pick<User, "id" | "personId">

/** An account's calendar, and the links that it has made to its own person's. Those that staff have made for that person are not its own. */
const ownFeeds = ({ id, personId }: Account): Prisma.FeedLinkWhereInput => ({
  OR: [{ kind: ACCOUNT_FEED, subjectId: id }, ...(personId ? [{ kind: "PERSON", subjectId: personId }] : [])],
  createdById: id,
  revokedAt: null,
})

export async function endOwnFeeds(tx: Tx, account: Account): Promise<void> {
  await tx.feedLink.updateMany({ where: ownFeeds(account), data: { revokedAt: clock.now() } })
}

/**
 * `path` is null until the user has asked for one, and when it was made with an earlier secret. `isPartial`: it opens the person's
 * calendar, which staff can read too, and so lacks what the account organises.
 */
export type OwnFeed = { readonly hasPerson: boolean; readonly path: string | null; readonly isPartial: boolean }

export async function ownFeedOf(actor: UserActor): Promise<OwnFeed> {
  const account = await db().user.findUniqueOrThrow({ where: { id: actor.id }, select: { id: true, personId: true } })
  const rows = await db().feedLink.findMany({ where: ownFeeds(account), orderBy: { createdAt: "desc" } })
  const row = rows.find(({ kind }) => kind === ACCOUNT_FEED) ?? rows[0]
  if (row) await noteKnownLinks(db(), actor, [row.id])
  const path = row ? feedLinkDto(row, "PERSON").path : null
  return { hasPerson: account.personId !== null, path, isPartial: path !== null && row?.kind !== ACCOUNT_FEED }
}

/** Gives the user's own calendar a new address, and ends the one that it had. */
export const renewOwnFeed = (actor: UserActor): Promise<Outcome<null>> =>
  inTransaction(async (tx): Promise<Outcome<null>> => {
    await oneAtATime(tx)
    const user = await tx.user.findUniqueOrThrow({ where: { id: actor.id } })
    await endOwnFeeds(tx, user)
    const data = newFeedLink(actor, { kind: ACCOUNT_FEED, subjectId: user.id }, clock.now())
    await tx.feedLink.create({ data })
    await noteKnownLinks(tx, actor, [data.id])
    const subject = { kind: "feed", id: user.id, title: user.loginName }
    await writeAudit(tx, actor, { action: "feed.create", subject, after: { kind: "PERSON" } })
    return accept(null)
  })

/** The id of the account whose calendar a token opens; null for unknown and revoked tokens alike. */
export async function accountByFeedToken(token: string): Promise<string | null> {
  if (!looksLikeLinkToken(token) || !linkMay(kindOfFeedLink(ACCOUNT_FEED), "calendar")) return null
  const where = { tokenHash: linkTokenHash(token), kind: ACCOUNT_FEED, revokedAt: null }
  const row = await db().feedLink.findFirst({ where })
  if (row) await noteLinkUse(row.id)
  return row?.subjectId ?? null
}

/** The accounts' calendars that the actor may end: all for administrators, otherwise their own. Only its owner gets a successor. */
export async function listAccountFeeds(tx: Tx, { actor, ids }: LinksInput): Promise<LiveLink[]> {
  const subjectId = mayIssueLinks(actor, null) ? undefined : actorId(actor)
  const rows = await tx.feedLink.findMany({
    where: { id: ids && { in: ids }, kind: ACCOUNT_FEED, subjectId, revokedAt: null },
  })
  return rows.map(({ id, subjectId: userId, createdByName }) => ({
    id,
    kind: "calendar",
    holder: createdByName,
    handOver: "none",
    href: userId === actorId(actor) ? "/my-account" : "/admin/accounts",
  }))
}
