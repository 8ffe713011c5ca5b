import { Prisma } from "@/lib/generated/prisma/client"
import type { DelegateActor } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import { readerLocale } from "@/lib/kernel/office-profile"
import { db, PREPARED, type Tx } from "@/lib/platform/db"
import { readTogether } from "@/lib/platform/read-together"
import { OWN_ROLES } from "../queries/own-roles"
import { mayJoinOnline } from "../queries/slips"
import { linkTokenHash, looksLikeLinkToken } from "../rules/link-token"
import { type LinkKind, type LinkMode, type LinkTopic, linkMay } from "../schema/link-rights"

export type LinkedDelegate = DelegateActor & {
  readonly linkId: string
  readonly linkKind: LinkKind
  readonly seenVersion: number
  readonly language: Locale
  readonly keepsDuty?: boolean
  readonly actsForUnit?: boolean
  readonly tasksOnly?: boolean
  readonly isPlaceholder?: boolean
}

type LinkRow = Omit<LinkedDelegate, "kind" | "language" | "linkKind"> & {
  language: string
  tasksOnly: boolean
  nth: number
}

const OPENED_AGAIN_AFTER_MS = 60 * 60_000

const linkRow = readTogether<string, LinkRow>(
  (tx, hashes) => tx.$queryRaw`
    ${PREPARED} SELECT ask.nth::int, link.id AS "linkId", link."participationId", link."seenVersion", link.language,
      link."tokenHash" <> ask.hash AS "bySlip",
      place."eventId", place."tasksOnly", person."isPlaceholder", person.name,
      ${OWN_ROLES.duty} AS "keepsDuty", ${OWN_ROLES.unit} AS "actsForUnit"
    FROM unnest(${hashes}::text[]) WITH ORDINALITY AS ask(hash, nth) JOIN "PersonalLink" link ON ask.hash IN (link."tokenHash", link."slipHash")
    JOIN "Participation" place ON place.id = link."participationId"
    JOIN "Person" person ON person.id = place."personId" JOIN "Event" e ON e.id = place."eventId"
    WHERE link."revokedAt" IS NULL AND place."listedUntil" IS NULL AND e."archivedAt" IS NULL`,
)

/**
 * The delegate who belongs to a personal link; null for unknown and revoked tokens alike, and while the event is
 * archived. Looked up by hash, so that response times reveal nothing about similar tokens. Writes nothing.
 * Null also if this kind of link may not read or write `topic`.
 */
export async function delegateByToken(
  token: string,
  topic: LinkTopic = "home",
  mode: LinkMode = "read",
): Promise<LinkedDelegate | null> {
  if (!looksLikeLinkToken(token)) return null
  const row = await linkRow(db(), linkTokenHash(token))
  if (!row) return null
  const { nth: _, language, tasksOnly, isPlaceholder, bySlip, ...delegate } = row
  const linkKind = tasksOnly ? "helper" : isPlaceholder ? "placeholder" : "personal"
  if (!linkMay(linkKind, topic, mode)) return null
  return {
    kind: "delegate",
    linkKind,
    ...delegate,
    ...(tasksOnly && { tasksOnly }),
    ...(isPlaceholder && { isPlaceholder }),
    ...(bySlip && { bySlip }),
    language: readerLocale(language),
  }
}

/**
 * Records that the holder read a page of these links as it stood at `shownAt`: at once after a new notice, otherwise once an hour.
 * A slip's page does not say how to join, so it does not count for somebody who may need that.
 */
export function noteLinksOpened(tokens: readonly string[], shownAt: Date): Promise<number> {
  const hashes = tokens.map((token) => linkTokenHash(token))
  return db().$executeRaw`
    ${PREPARED} UPDATE "PersonalLink" link SET "lastOpenedAt" = greatest("lastOpenedAt", ${shownAt})
    WHERE ("tokenHash" = ANY(${hashes}) OR "slipHash" = ANY(${hashes})
        AND NOT (SELECT ${mayJoinOnline(Prisma.sql`${shownAt}`)} FROM "Participation" place WHERE id = link."participationId"))
      AND ("lastOpenedAt" IS NULL OR "lastOpenedAt" < ${new Date(shownAt.getTime() - OPENED_AGAIN_AFTER_MS)} OR EXISTS (
        SELECT FROM "NoticeRecipient" r JOIN "Notice" n ON n.id = r."noticeId"
        WHERE r."participationId" = link."participationId" AND n."createdAt" > link."lastOpenedAt"))`
}

/** 知道了: stores that the delegate has seen the changes up to this published version. Never goes back. */
export async function acknowledgeVersion(delegate: DelegateActor, version: number, tx: Tx = db()): Promise<void> {
  await tx.personalLink.updateMany({
    where: { participationId: delegate.participationId, revokedAt: null, seenVersion: { lt: version } },
    data: { seenVersion: version },
  })
}
