// The one rule for stored messages: a later one about the same replaces the earlier, and one whose cause has ended is withdrawn.

import { Prisma } from "@/lib/generated/prisma/client"
import type { Tx } from "@/lib/platform/db"
import { withoutVoid } from "../rules/by-hand"
import { handWords, WITHDRAWN } from "../schema/by-hand"

/** No home says their stored words, and the list joins them when it is read, because it matters what a reader has missed. */
const JOINED = ["notice", "reminder", "follow-up"]

type Reader = { readonly participationId: string; readonly personId: string }
type Row = Reader & { key: string; words: unknown; toldAt: Date | null }

/** What nobody has passed on is deleted once nothing is left of it. The rest stays for the record. */
async function withdraw(
  tx: Tx,
  which: Prisma.Sql,
  endedFor: (reader: Reader) => readonly (string | undefined)[],
): Promise<void> {
  const rows = await tx.$queryRaw<Row[]>`
    SELECT m.key, m."participationId", place."personId", m.words, m."toldAt"
    FROM "HandMessage" m JOIN "Participation" place ON place.id = m."participationId"
    WHERE ${which} AND m.kind <> ALL(${JOINED}) AND m.words->'until' IS DISTINCT FROM to_jsonb(${WITHDRAWN}::int)
      AND jsonb_path_exists(m.words, '$.**.about')`
  const gone: string[] = []
  for (const { key, toldAt, ...row } of rows) {
    const words = withoutVoid(handWords.parse(row.words), endedFor(row))
    if (words?.until === WITHDRAWN && !toldAt) gone.push(key)
    else if (words) await tx.handMessage.updateMany({ where: { key }, data: { words } })
  }
  if (gone.length > 0) await tx.handMessage.deleteMany({ where: { key: { in: gone } } })
}

/** Takes what a new `round` is about out of the earlier messages to its readers, whichever way it reaches them. */
export const withdrawReplaced = (
  tx: Tx,
  { round, to }: { round: string; to: readonly string[] },
  aboutOf: (participationId: string) => readonly (string | undefined)[],
): Promise<void> =>
  withdraw(tx, Prisma.sql`m."participationId" = ANY(${to}) AND m.round <> ${round}`, ({ participationId }) =>
    aboutOf(participationId),
  )

/** Takes what was said `about` these things off the homes and the list 待通知, in the caller's transaction: for one person, or else for all. */
export async function withdrawAbout(tx: Tx, ended: readonly { about: string; personId?: string }[]): Promise<void> {
  if (ended.length === 0) return
  const abouts = ended.map(({ about }) => about)
  const which = Prisma.sql`(m.words->>'about' = ANY(${abouts}) OR EXISTS (
    SELECT FROM jsonb_array_elements(m.words->'lines') line WHERE line->>'about' = ANY(${abouts})))`
  await withdraw(tx, which, (reader) =>
    ended.filter(({ personId = reader.personId }) => personId === reader.personId).map(({ about }) => about),
  )
}

/**
 * Takes whole alarms and requests off the homes and the list, and out of the outbox if they have not left it. `keys`: those of their
 * rounds, or the beginning of them.
 */
export async function withdrawRounds(tx: Tx, keys: readonly string[]): Promise<void> {
  if (keys.length === 0) return
  const OR = keys.map((startsWith) => ({ round: { startsWith } }))
  await tx.handMessage.deleteMany({ where: { OR, toldAt: null } })
  await tx.$executeRaw`
    UPDATE "HandMessage" SET words = words || jsonb_build_object('until', ${WITHDRAWN}::int) WHERE round ^@ ANY(${keys})`
  await tx.outboxMessage.deleteMany({ where: { OR, sentAt: null, failedAt: null, lockedUntil: null } })
}

/** Takes the messages to these people out of the outbox, if they have not left it. `key`: the beginning of those of their rounds. */
export async function withdrawUnsent(tx: Tx, key: string, participationIds: readonly string[]): Promise<void> {
  const OR = participationIds.map((id) => ({ dedupeKey: { endsWith: `:${id}` } }))
  await tx.outboxMessage.deleteMany({
    where: { round: { startsWith: key }, OR, sentAt: null, failedAt: null, lockedUntil: null },
  })
}
