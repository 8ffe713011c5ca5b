import { Prisma } from "@/lib/generated/prisma/client"
import { groupedBy } from "@/lib/kernel/grouped"
import type { Tx } from "@/lib/platform/db"
import { handMessages, stillWaits } from "../queries/by-hand"
import { loadHeard } from "../queries/heard"
import { withoutUnheardChanges } from "../rules/heard"
import {
  factId,
  type HeardRow,
  type HeardValue,
  INVITATION,
  type PaperKind,
  PLAN_PART,
  REMARK_PART,
  type TextKind,
} from "../schema/heard"

/** Values by participation id. */
type ByPerson<Value> = Iterable<readonly [string, readonly Value[]]>

/** SQL: a table of the values with each of their people as `id`. What many share is sent once. */
function asTable<Value extends HeardValue>(people: ByPerson<Value>): Prisma.Sql {
  const groups = new Map<string, Value & { ids: string[] }>()
  for (const [id, values] of people)
    for (const value of values) {
      const json = JSON.stringify(value)
      const group = groups.get(json) ?? { ...value, ids: [] as string[] }
      groups.set(json, group)
      group.ids.push(id)
    }
  return Prisma.sql`(SELECT unnest(ids) AS id, round, part, key, value FROM json_to_recordset(${JSON.stringify([...groups.values()])}::json)
    AS grouped(ids text[], round text, part text, key text, value jsonb))`
}

/** Of a fact that changed twice in one step, the person has heard only the first value. */
const firstOfEach = (values: readonly HeardValue[]): HeardValue[] =>
  [...new Map(values.toReversed().map((value) => [factId(value), value])).values()].reverse()

/** Stores what people had heard before the changes that `round` announces, in the caller's transaction. */
export const recordHeard = (tx: Tx, round: string, people: ByPerson<HeardValue>, now: Date): Promise<number> =>
  tx.$executeRaw`
    INSERT INTO "HeardFact" ("participationId", round, part, key, value, "createdAt")
    SELECT id, ${round}, part, key, value, ${now}
    FROM ${asTable(Array.from(people, ([id, values]) => [id, firstOfEach(values)] as const))} fact`

const update = (tx: Tx, rows: ByPerson<HeardRow>, assignments: Prisma.Sql): Promise<number> =>
  tx.$executeRaw`
    UPDATE "HeardFact" stored SET ${assignments} FROM ${asTable(rows)} fact
    WHERE (stored."participationId", stored.round, stored.part, stored.key) = (fact.id, fact.round, fact.part, fact.key)
      AND stored."toldAt" IS NULL`

function unheardAmong(rows: readonly HeardRow[]): HeardRow[] {
  const kept = withoutUnheardChanges(rows)
  return rows.filter((row) => !kept.some(({ round, key }) => round === row.round && key === row.key))
}

/** What changed before a first notice was first copied or printed never becomes news. */
const closeUnheard = (tx: Tx, people: ByPerson<HeardRow>, among = unheardAmong): Promise<number> =>
  update(
    tx,
    Array.from(people, ([id, rows]) => [id, among(rows)] as const),
    Prisma.sql`"toldAt" = "createdAt", how = 'joined'`,
  )

/** The values that stood only between two changes, neither of which was copied. */
const passedUnseen = (rows: readonly HeardRow[]): HeardRow[] =>
  [...groupedBy(rows, factId).values()].flatMap((own) =>
    own.filter(
      (row, nth) =>
        row.part !== REMARK_PART &&
        row.copiedFor.length === 0 &&
        own[nth - 1]?.copiedFor.length === 0 &&
        own.every((other) => other === row || other.round !== row.round),
    ),
  )

/** A text with these changes was copied, so their people may have heard of them. */
export async function markCopied(tx: Tx, rows: ByPerson<HeardRow>, kind: TextKind | "unsure"): Promise<void> {
  await closeUnheard(tx, rows, (own) => [...unheardAmong(own), ...passedUnseen(own)])
  await update(tx, rows, Prisma.sql`"copiedFor" = array_append(array_remove("copiedFor", ${kind}), ${kind})`)
}

export const markTold = (tx: Tx, rows: ByPerson<HeardRow>, how: string, by: string, now: Date): Promise<number> =>
  update(tx, rows, Prisma.sql`"toldAt" = ${now}, how = ${how}, "toldBy" = ${by}`)

/** These changes are now announced by the message of another round. Values in between, which nobody can have heard, are closed. */
export async function moveToRound(
  tx: Tx,
  rows: ReadonlyMap<string, readonly HeardRow[]>,
  round: string,
): Promise<void> {
  await update(tx, rows, Prisma.sql`round = ${round}`)
  await tx.$executeRaw`
    UPDATE "HeardFact" SET "toldAt" = "createdAt", how = 'joined' WHERE "copiedFor" = '{}' AND id = ANY(ARRAY(
      SELECT id FROM (SELECT id, lag("copiedFor") OVER (PARTITION BY "participationId", part, key ORDER BY id) AS earlier
        FROM "HeardFact" WHERE "participationId" = ANY(${[...rows.keys()]}) AND round = ${round} AND part <> ${REMARK_PART}
          AND "toldAt" IS NULL) fact
      WHERE earlier = '{}'))`
}

/** These people may have read the plan on a paper, as of `version` or else as it is now. A slip also adds seats to an invitation that was told. */
export async function markShownOnPaper(
  tx: Tx,
  ids: readonly string[],
  kind: PaperKind,
  version: number | null,
  now: Date,
): Promise<void> {
  const waiting = await handMessages(tx, Prisma.sql`m."participationId" = ANY(${ids}) AND ${stillWaits(now)}`, now)
  const isShown = ({ part, value }: HeardRow): boolean => part !== PLAN_PART || Number(value) < (version ?? Infinity)
  await closeUnheard(
    tx,
    Array.from(await loadHeard(tx, waiting), ([id, rows]) => [id, rows.filter(isShown)] as const),
  )
  await tx.$executeRaw`
    UPDATE "HeardFact" SET "copiedFor" = array_append("copiedFor", ${kind}::text)
    WHERE "participationId" = ANY(${ids}) AND part = ${PLAN_PART} AND ${kind}::text <> ALL("copiedFor")
      AND (key = ${INVITATION} OR "toldAt" IS NULL AND (${kind}::text = 'slip' OR key LIKE 'meeting %'))
      AND coalesce(value < to_jsonb(${version}::int), true)`
}
